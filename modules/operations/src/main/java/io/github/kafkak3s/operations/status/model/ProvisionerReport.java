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
import java.util.Set;
import java.util.stream.Stream;

/**
 * The report that the provisioner writes after each pass.
 *
 * @param time the end of the pass
 * @param items the topics, users and cluster settings that are not applied
 * @param corrections the latest manual changes that the pod has reverted, and its repairs
 * @param keepsRestrictions false for an earlier release, which also reverts deny ACLs and tighter
 *     quotas
 */
public record ProvisionerReport(
    Instant time, List<Item> items, List<CorrectedItem> corrections, boolean keepsRestrictions) {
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
    MANUAL_DENY,
    MANUAL_QUOTA,
    MANUAL_PASSWORD,
    OVERRIDDEN_QUOTA,
    REPEATED_CORRECTION,
    SUPERSEDED,
    OTHER
  }

  /**
   * A declaration that is not applied.
   *
   * @param reason the code as the provisioner spells it, such as {@code secret-missing}
   * @param isRevocation whether Kafka still grants access that Git has revoked
   * @param commands the Kafka tools and arguments that end a hold, without connection options
   */
  public record Item(
      Kind kind,
      String name,
      State state,
      String reason,
      boolean isRevocation,
      Optional<Instant> since,
      String message,
      List<String> commands) {
    public Code code() {
      return parseConstant(reason, Code.OTHER);
    }

    public boolean isMove() {
      return code() == Code.MOVING_REPLICAS
          || code() == Code.SLOW_MOVE
          || code() == Code.MOVE_BLOCKED;
    }
  }

  /** A difference that the provisioner has corrected without a new commit. */
  public record CorrectedItem(Instant time, Kind kind, String name, String message) {}

  /** Parses a report; empty if the text is incomplete or of an unknown version. */
  public static Optional<ProvisionerReport> parse(String json) {
    return YamlReader.readSingleDocument("report", json, YamlLimits.MANIFESTS, new Findings())
        .filter(root -> root.textAt("version").equals("1") && root.at("items") instanceof YamlList)
        .flatMap(root -> Timestamps.parse(root.textAt("time"))
            .map(time -> new ProvisionerReport(
                time,
                root.itemsAt("items").stream().map(ProvisionerReport::parseItem).toList(),
                root.itemsAt("corrections").stream()
                    .map(each -> parseCorrection(each, time))
                    .toList(),
                root.at("corrections") != null)));
  }

  private static CorrectedItem parseCorrection(YamlNode item, Instant reportTime) {
    return new CorrectedItem(
        Timestamps.parse(item.textAt("time")).orElse(reportTime),
        parseConstant(item.textAt("kind"), Kind.CLUSTER),
        item.textAt("name"),
        item.textAt("message"));
  }

  private static Item parseItem(YamlNode item) {
    return new Item(
        parseConstant(item.textAt("kind"), Kind.CLUSTER),
        item.textAt("name"),
        parseConstant(item.textAt("state"), State.FAILED),
        item.textAt("code"),
        item.textAt("revocation").equals("true"),
        Timestamps.parse(item.textAt("since")),
        item.textAt("message"),
        item.textsAt("commands"));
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
        .map(Item::code)
        .noneMatch(Set.of(Code.KAFKA_UNREACHABLE, Code.NOT_COMPARED, Code.SUPERSEDED)::contains);
  }
}
