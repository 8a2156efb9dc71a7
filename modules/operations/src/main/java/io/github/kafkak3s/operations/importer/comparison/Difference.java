package io.github.kafkak3s.operations.importer.comparison;

import java.util.List;

/**
 * A difference between the old and the imported cluster.
 *
 * @param path the kafka.yaml field that controls the value
 * @param text the description; differences with the same description share a line of the summary
 * @param subject the affected topic or user, or an empty string for the whole cluster
 */
public record Difference(Harm harm, List<String> path, String text, String subject) {
  public Difference(Harm harm, List<String> path, String text) {
    this(harm, path, text, "");
  }

  /** Returns a copy that cites the rule that rejected the old value. */
  public Difference withRule(String ruleId) {
    return new Difference(harm, path, text + " (" + ruleId + ")", subject);
  }

  /** Returns whether the value is a replication factor or a minimum ISR. */
  public boolean concernsReplication() {
    String field = path.isEmpty() ? "" : path.get(path.size() - 1);
    return field.equals(TopicComparison.REPLICATION_FACTOR)
        || SettingComparison.REPLICATION.matcher(field).matches();
  }

  static String describeChange(String name, Object before, Object after) {
    return "%s was %s and is now %s".formatted(name, before, after);
  }
}
