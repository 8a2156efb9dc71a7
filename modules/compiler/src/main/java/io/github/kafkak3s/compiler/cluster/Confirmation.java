package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.ConfigValue;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The user's consent to lower a topic's live limit to the declared limit, written as
 * {@code ledger:time=30d}.
 *
 * @param liveAmount the highest amount that the provisioner may lower
 */
public record Confirmation(String topic, RetentionLimit limit, long liveAmount) {
  /** The user property of the {@code generate} goal that lists the confirmations. */
  public static final String PROPERTY = "kafka-k3s.deleteRecords";

  private static final Pattern SYNTAX = Pattern.compile("([\\w.-]+):([a-z]+)=(\\S+)");

  /**
   * Parses a confirmation.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  public static Confirmation parse(String text) {
    Matcher parts = SYNTAX.matcher(text.strip());
    for (RetentionLimit limit : RetentionLimit.values()) {
      if (parts.matches() && parts.group(2).equals(limit.token())) {
        Optional<Long> amount = ConfigValue.parseNumber(limit.property(), parts.group(3));
        if (amount.isPresent()) {
          return new Confirmation(
              parts.group(1), limit, amount.get() < 0 ? RetentionLimit.UNLIMITED : amount.get());
        }
      }
    }
    throw new IllegalArgumentException(
        "%s has the invalid value %s. Write a topic and its live limit, such as ledger:time=30d or ledger:size=-1. The status goal prints the value for a held topic"
            .formatted(PROPERTY, Texts.quote(text)));
  }

  /** Returns the confirmed losses, or none if the declared retention keeps as much. */
  public List<TopicRetention.Change> lossesTo(TopicRetention declared) {
    // Turning compaction on also starts the removal of tombstones.
    boolean startsCompaction =
        limit == RetentionLimit.VERSIONS && liveAmount == RetentionLimit.UNLIMITED;
    return (startsCompaction ? Stream.of(limit, RetentionLimit.TOMBSTONES) : Stream.of(limit))
        .map(each -> new TopicRetention.Change(each, liveAmount, declared.amount(each)))
        .filter(TopicRetention.Change::keepsLess)
        .toList();
  }

  /** Returns the text that {@link #parse} reads. */
  public String text() {
    return topic + ":" + limit.token() + "=" + TopicRetention.formatAmount(liveAmount);
  }
}
