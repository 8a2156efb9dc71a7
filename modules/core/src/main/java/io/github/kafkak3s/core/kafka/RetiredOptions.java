package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.List;
import java.util.Optional;

/** Migration advice for ZooKeeper-only and removed properties. */
final class RetiredOptions {
  private static final String REMOVE = "remove";

  /** The rows of the advice table. Each row has a property name, kind, remedy and help text. */
  private static final List<String[]> ROWS =
      Resources.readTsvRows(RetiredOptions.class, "retired-options.tsv");

  private RetiredOptions() {}

  /** Returns whether a property was removed before the oldest supported release. */
  static boolean wasRemovedBeforeOldestRelease(String name) {
    return findRow(name)[1].equals("old");
  }

  /**
   * Returns whether a property still exists in Kafka 3.9 but is ignored or rejected in KRaft mode.
   */
  static boolean isZooKeeperOnly(String name) {
    return findRow(name)[1].equals("zookeeper");
  }

  /**
   * Returns the status of a retired property.
   *
   * @param option the property's definition, if the release still has one
   */
  static OptionStatus status(
      OptionStatus.Status status, Optional<KafkaOption> option, String name, String message) {
    String[] row = findRow(name);
    Optional<Fix> fix = row[2].equals(REMOVE) ? Optional.of(new Fix.Remove()) : Optional.empty();
    return new OptionStatus(status, option, message, row[3], fix);
  }

  private static String[] findRow(String name) {
    for (String[] row : ROWS) {
      if (row[0].endsWith("*") ? name.startsWith(row[0].replace("*", "")) : name.equals(row[0])) {
        return row;
      }
    }
    return new String[] {name, "-", REMOVE, "remove this setting"};
  }
}
