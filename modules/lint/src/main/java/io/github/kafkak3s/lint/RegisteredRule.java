package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A lint rule, consisting of its metadata from the rule table and its implementation.
 *
 * @param rule the rule's ID, name and default severity
 * @param maxSeverity the highest severity that its findings may have
 * @param isPerValue whether the rule may report several findings per Kubernetes object. If not,
 *     they are merged into one finding
 * @param supersededRules the less specific rules that this rule supersedes
 * @param causes the IDs of the rules whose findings always cause this rule's findings, most likely
 *     first. Use {@link Reporter.FindingBuilder#causedBy} for a cause that applies only to a single
 *     finding
 * @param generatedOutputPolicy how the rule applies to manifests compiled from kafka.yaml
 * @param check the rule's implementation
 */
public record RegisteredRule(
    Rule rule,
    Severity maxSeverity,
    boolean isPerValue,
    List<Precedence> supersededRules,
    List<String> causes,
    GeneratedOutputPolicy generatedOutputPolicy,
    LintRule check) {
  private static final String RULES_PACKAGE_PREFIX =
      RegisteredRule.class.getPackageName() + ".rules.";

  private static final String REPLICATION_ID_PREFIX = "KK35";
  private static final Set<String> OTHER_REPLICATION_IDS = Set.of("KK3006", "KK3014");

  /** Returns all lint rules, ordered by ID. */
  public static List<RegisteredRule> all() {
    return matching(row -> true);
  }

  /**
   * Returns the rules that can report errors, or warnings about replication. The {@code generate}
   * goal runs only these rules, which saves time because class loading dominates the run time in a
   * cold JVM.
   */
  public static List<RegisteredRule> gateRules() {
    return matching(row -> row.maxSeverity() == Severity.ERROR
        || row.maxSeverity() == Severity.WARNING && concernsReplication(row.rule()));
  }

  /** Returns whether a rule is about replicas, the ISR or the election of partition leaders. */
  public static boolean concernsReplication(Rule rule) {
    return rule.id().startsWith(REPLICATION_ID_PREFIX) || OTHER_REPLICATION_IDS.contains(rule.id());
  }

  private static List<RegisteredRule> matching(Predicate<RuleTable.Row> filter) {
    return RuleTable.rows().stream()
        .filter(row -> !row.check().isEmpty() && filter.test(row))
        .map(RegisteredRule::of)
        .toList();
  }

  /** Instantiates the rule class named in a row of the rule table. */
  static RegisteredRule of(RuleTable.Row row) {
    Map<String, String> more = row.extraKeys();
    List<Precedence> precedes = new ArrayList<>();
    for (String other : splitValueOf(more, "precedes")) {
      precedes.add(Precedence.parse(other));
    }
    try {
      return new RegisteredRule(
          row.rule(),
          row.maxSeverity(),
          more.containsKey("per-value"),
          List.copyOf(precedes),
          splitValueOf(more, "follows"),
          GeneratedOutputPolicy.of(more),
          (LintRule)
              Class.forName(RULES_PACKAGE_PREFIX + row.check()).getConstructor().newInstance());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "%s names %s, which is not a rule class"
              .formatted(row.rule().pageFileName(), row.check()),
          e);
    }
  }

  private static List<String> splitValueOf(Map<String, String> attributes, String key) {
    String text = attributes.get(key);
    return text == null ? List.of() : List.of(text.split(" "));
  }
}
