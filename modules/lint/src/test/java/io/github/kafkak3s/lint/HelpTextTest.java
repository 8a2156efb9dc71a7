package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.start.ContainerFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests help texts by following their advice in each rule's test cases, if {@link HelpApplier} or
 * {@link FieldHelpApplier} supports the edit. Afterwards the finding must be gone, with no new
 * error or warning and no new security exposure. Kafka's data must stay where it is, unless the
 * help warns that it moves.
 *
 * <p>To test a single rule, run with {@code -Dkafka-k3s.rule=KK7010}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HelpTextTest {
  private static final String RULE_FILTER = System.getProperty("kafka-k3s.rule", "");

  /**
   * The ID of the rule that reports removed API versions. Objects with this finding cannot be
   * checked further, so fixing the finding may reveal other findings.
   */
  private static final String REMOVED_API_RULE = "KK1010";

  /**
   * The ID of the rule that warns that a running cluster reads {@code min.insync.replicas} only
   * once. It may report a new finding after a fix adds that property.
   */
  private static final String FROZEN_MIN_ISR_RULE = "KK3507";

  /**
   * The rules whose help text must be applied in at least one test case. Without this list, a
   * reworded help text could silently stop being tested.
   */
  private static final List<String> RULES_WITH_TESTED_HELP = List.of("""
      KK1003 KK1007 KK1009 KK1010 KK2113 KK2118 KK3003 KK3006 KK3008 KK3010 KK3011 KK3012 KK3013 \
      KK3020 KK3111 KK3501 KK3502 KK3503 KK3504 KK3505 KK4001 KK4008 KK4010 KK4011 KK4017 KK5001 KK5002 \
      KK5004 KK5008 KK5013 KK5016 KK5019 KK5020 KK6004 KK6005 KK6007 KK6008 KK6014 KK6017 KK7001 \
      KK7003 KK7004 KK7005 KK7008 KK7010 KK7012 KK7013 KK7014 KK7015 KK7017 KK7018 KK7020 KK7024 \
      KK8009 KK8010 KK8011 KK8014 KK9005 KK9010 \
      """.split(" "));

  private record AppliedHelp(Finding finding, RuleCase before, RuleCase after) {}

  private final Map<String, AppliedHelp> appliedHelpByTestName;

  HelpTextTest() throws IOException {
    appliedHelpByTestName = collectAppliedHelp();
  }

  @TestFactory
  Stream<DynamicTest> applyingHelpResolvesFinding() {
    return appliedHelpByTestName.entrySet().stream()
        .map(each -> dynamicTest(each.getKey(), () -> assertHelpResolvesFinding(each.getValue())));
  }

  @Test
  void appliesHelpOfEveryListedRule() {
    Set<String> untested = new TreeSet<>(RULES_WITH_TESTED_HELP);
    untested.removeIf(id -> !isSelected(id));
    appliedHelpByTestName
        .values()
        .forEach(help -> untested.remove(help.finding().rule().id()));
    assertEquals(Set.of(), untested);
  }

  private static boolean isSelected(String ruleId) {
    return RULE_FILTER.isEmpty() || RULE_FILTER.equals(ruleId);
  }

  private static Map<String, AppliedHelp> collectAppliedHelp() throws IOException {
    Map<String, AppliedHelp> all = new TreeMap<>();
    for (String id : RuleCases.ruleIds()) {
      if (isSelected(id)) {
        RuleCases.forRule(id).forEach((name, ruleCase) -> addAppliedHelp(id, name, ruleCase, all));
      }
    }
    Map<String, MutationBase> bases = new TreeMap<>();
    for (Mutation mutation : RuleCases.mutations()) {
      if (isSelected(mutation.rule())) {
        if (!bases.containsKey(mutation.base())) {
          bases.put(mutation.base(), MutationBase.read(mutation.base()));
        }
        RuleCase spoilt = mutation.applyTo(mutation.withContext(bases.get(mutation.base())));
        addAppliedHelp(mutation.rule(), mutation.name(), spoilt, all);
      }
    }
    return all;
  }

  private static void addAppliedHelp(
      String id, String name, RuleCase ruleCase, Map<String, AppliedHelp> all) {
    if (name.startsWith("good-")) {
      return;
    }
    for (Finding finding : ruleCase.findings()) {
      // Skip findings that are caused by another finding, because the console lists the cause first
      // and users fix the cause instead.
      if (finding.rule().id().equals(id) && finding.cause().isEmpty()) {
        applyHelp(ruleCase.texts(), finding)
            .ifPresent(edited -> all.put(
                "%s %s:%s".formatted(id, name, finding.location().line()),
                new AppliedHelp(
                    finding, ruleCase, new RuleCase(edited, ruleCase.context(), new TreeSet<>()))));
      }
    }
  }

  private static Optional<SortedMap<String, String>> applyHelp(
      Map<String, String> texts, Finding finding) {
    return HelpApplier.apply(texts, finding)
        .or(() -> FieldHelpApplier.apply(texts, finding))
        .map(TreeMap::new);
  }

  private static void assertHelpResolvesFinding(AppliedHelp appliedHelp) {
    List<Finding> before = appliedHelp.before().findings();
    List<Finding> after = appliedHelp.after().findings();
    List<String> left = matchingMessages(after, appliedHelp.finding());
    assertEquals(
        matchingMessages(before, appliedHelp.finding()).size() - 1,
        left.size(),
        () -> appliedHelp.finding().help() + " does not fix the finding:\n"
            + appliedHelp.after().texts().values());
    List<Finding> come = new ArrayList<>(after);
    boolean isUnread = appliedHelp.finding().rule().id().equals(REMOVED_API_RULE);
    come.removeIf(finding -> isUnread
        || finding.severity() == Severity.INFO
        || finding.rule().id().equals(FROZEN_MIN_ISR_RULE));
    before.forEach(finding -> come.stream()
        .filter(other -> other.rule().equals(finding.rule()))
        .findFirst()
        .ifPresent(come::remove));
    assertEquals(
        "", formatFindings(come), () -> appliedHelp.finding().help() + " leads to another finding");
    if (isUnread) {
      return;
    }
    if (!appliedHelp.finding().help().endsWith(Reporter.MOVE_WARNING)) {
      Set<String> lost = persistentDataOf(appliedHelp.before());
      lost.removeAll(persistentDataOf(appliedHelp.after()));
      assertEquals(
          Set.of(), lost, () -> appliedHelp.finding().help() + " moves data without a warning");
    }
    Set<String> open = SecurityExposures.of(appliedHelp.after());
    open.removeAll(SecurityExposures.of(appliedHelp.before()));
    assertEquals(Set.of(), open, () -> appliedHelp.finding().help() + " adds a security exposure");
  }

  /**
   * Returns the messages of the findings that have the same rule, pointer and message as the given
   * finding.
   */
  private static List<String> matchingMessages(List<Finding> findings, Finding target) {
    return findings.stream()
        .filter(finding -> finding.rule().equals(target.rule()))
        .filter(finding -> finding.location().pointer().equals(target.location().pointer()))
        .map(Finding::message)
        .filter(target.message()::equals)
        .toList();
  }

  private static String formatFindings(List<Finding> findings) {
    return findings.stream()
        .map(finding -> finding + "\n  " + finding.help())
        .collect(Collectors.joining("\n"));
  }

  /** Returns the persistent log directories, each as its pod, volume and path in that volume. */
  private static Set<String> persistentDataOf(RuleCase ruleCase) {
    Set<String> data = new TreeSet<>();
    for (KafkaNode node :
        Bundles.parse(ruleCase.texts(), ruleCase.context()).bundle().nodes()) {
      node.logDirectories().stream()
          .filter(LogDirectory::isPersistent)
          .forEach(directory -> directory
              .mount()
              .ifPresent(mount -> data.add(String.join(
                  " ",
                  node.podName(),
                  mount.volume(),
                  ContainerFiles.toPathInVolume(mount, directory.path())))));
    }
    return data;
  }
}
