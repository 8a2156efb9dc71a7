package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The report that the provisioner writes after each pass.
 *
 * @param time the end of the pass
 * @param items the topics, users and cluster settings that are not applied
 */
public record ProvisionerReport(Instant time, List<Item> items) {
  /** The provisioner makes a pass every minute. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** The subject of an item. */
  public enum Kind {
    TOPIC,
    USER,
    CLUSTER
  }

  /** Why an item is not applied. */
  public enum State {
    WAITING,
    HELD,
    FAILED
  }

  /** The reasons that need their own advice. Any other reason is handled by its state. */
  public enum Code {
    KAFKA_UNREACHABLE,
    NOT_COMPARED,
    SECRET_MISSING,
    AWAITING_CHECK,
    LOST_CLUSTER,
    AWAITING_RESTORE,
    MOVING_REPLICAS,
    SLOW_MOVE,
    MOVE_BLOCKED,
    KEEPS_LESS,
    TOPIC_REAPPEARED,
    PAUSED,
    VANISHED,
    OTHER
  }

  /**
   * A declaration that is not applied.
   *
   * @param reason the code as the provisioner spells it, such as {@code secret-missing}
   * @param isRevocation whether Kafka still grants access that Git has revoked
   */
  public record Item(
      Kind kind,
      String name,
      State state,
      String reason,
      boolean isRevocation,
      Optional<Instant> since,
      String message) {
    public Code code() {
      return parseConstant(reason, Code.OTHER);
    }

    public boolean isMove() {
      return code() == Code.MOVING_REPLICAS
          || code() == Code.SLOW_MOVE
          || code() == Code.MOVE_BLOCKED;
    }
  }

  /** Parses a report; empty if the text is incomplete or of an unknown version. */
  public static Optional<ProvisionerReport> parse(String json) {
    return YamlReader.readSingleDocument("report", json, YamlLimits.MANIFESTS, new Findings())
        .filter(root -> root.textAt("version").equals("1") && root.at("items") instanceof YamlList)
        .flatMap(root -> Timestamps.parse(root.textAt("time"))
            .map(time -> new ProvisionerReport(
                time,
                root.itemsAt("items").stream().map(ProvisionerReport::parseItem).toList())));
  }

  private static Item parseItem(YamlNode item) {
    return new Item(
        parseConstant(item.textAt("kind"), Kind.CLUSTER),
        item.textAt("name"),
        parseConstant(item.textAt("state"), State.FAILED),
        item.textAt("code"),
        item.textAt("revocation").equals("true"),
        Timestamps.parse(item.textAt("since")),
        item.textAt("message"));
  }

  private static <E extends Enum<E>> E parseConstant(String token, E fallback) {
    String name = token.toUpperCase(Locale.ROOT).replace('-', '_');
    return Stream.of(fallback.getDeclaringClass().getEnumConstants())
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElse(fallback);
  }

  public boolean isStaleAt(Instant now) {
    return time.isBefore(now.minus(MAX_AGE));
  }

  /** Returns whether the pass got as far as comparing all topics and users. */
  public boolean hasCompared() {
    return items.stream()
        .noneMatch(
            item -> item.code() == Code.KAFKA_UNREACHABLE || item.code() == Code.NOT_COMPARED);
  }
}
