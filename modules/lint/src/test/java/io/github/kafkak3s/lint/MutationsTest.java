package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.GoodBundles;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests that the valid base bundles have no errors and only the warnings listed here. Also tests
 * that each {@link Mutation} adds exactly the findings that its markers specify.
 *
 * <p>To test a single rule, run with {@code -Dkafka-k3s.rule=KK2101}.
 */
class MutationsTest {
  private static final String RULE_FILTER = System.getProperty("kafka-k3s.rule", "");

  /**
   * The expected warnings of each valid base bundle. The bundles have these weaknesses on purpose,
   * so that mutation test cases can build on them.
   */
  private static final Map<String, List<String>> ACCEPTED_WARNINGS = Map.of(
      "command", List.of("KK2116"),
      "environment", List.of("KK2116", "KK8001"),
      "file", List.of("KK2116", "KK8001"),
      "script", List.of("KK2116", "KK8001"));

  @TestFactory
  Stream<DynamicTest> goodBundlesHaveOnlyAcceptedWarnings() throws IOException {
    return GoodBundles.names().stream()
        .map(name -> dynamicTest(name, () -> {
          MutationBase base = MutationBase.read(name);
          assertEquals(
              ACCEPTED_WARNINGS.getOrDefault(name, List.of()),
              base.lint(base.texts()).stream()
                  .filter(hit -> hit.finding().severity() != Severity.INFO)
                  .map(ObjectFinding::ruleId)
                  .sorted()
                  .toList());
        }));
  }

  @TestFactory
  Stream<DynamicTest> mutationAddsExactlyItsMarkedFindings() throws IOException {
    Map<String, MutationBase> bases = new TreeMap<>();
    Map<String, List<ObjectFinding>> givens = new TreeMap<>();
    for (String name : GoodBundles.names()) {
      MutationBase base = MutationBase.read(name);
      bases.put(name, base);
      givens.put(name, base.lint(base.texts()));
    }
    return RuleCases.mutations().stream()
        .filter(mutation -> RULE_FILTER.isEmpty() || RULE_FILTER.equals(mutation.rule()))
        .map(each -> dynamicTest(
            each.rule() + " " + each.name(),
            () -> assertAddsMarkedFindings(each, bases.get(each.base()), givens.get(each.base()))));
  }

  private static void assertAddsMarkedFindings(
      Mutation mutation, MutationBase baseBundle, List<ObjectFinding> before) throws IOException {
    MutationBase base = mutation.withContext(baseBundle);
    RuleCase spoilt = mutation.applyTo(base);
    assertTrue(
        !mutation.contextSettings().isEmpty() || !spoilt.texts().equals(base.texts()),
        "nothing is edited");
    assertTrue(
        spoilt.expected().stream().anyMatch(mark -> mark.contains(" " + mutation.rule() + " ")),
        "no marker of " + mutation.rule());
    List<ObjectFinding> come = new ArrayList<>(base.lint(spoilt.texts()));
    List<ObjectFinding> given = new ArrayList<>(before);
    // Remove the findings that existed before the mutation. Insertions shift later JSON pointers,
    // so match by exact location first, and then by rule, severity and object alone.
    removeMatchingPairs(
        given,
        come,
        hit -> ruleAndObjectKey(hit) + Fingerprint.relativePointerOf(hit) + hit.valueName());
    removeMatchingPairs(given, come, MutationsTest::ruleAndObjectKey);
    assertEquals(
        String.join("\n", spoilt.expected()),
        come.stream()
            .map(hit -> RuleCase.formatFinding(hit.finding()))
            .sorted()
            .collect(Collectors.joining("\n")),
        () -> come.stream().map(hit -> hit.finding() + "\n").collect(Collectors.joining()));
  }

  static String ruleAndObjectKey(ObjectFinding finding) {
    return String.join(
        " ",
        finding.ruleId(),
        finding.finding().severity().label(),
        Fingerprint.objectIdOf(finding),
        "");
  }

  static void removeMatchingPairs(
      List<ObjectFinding> baseFindings,
      List<ObjectFinding> from,
      Function<ObjectFinding, String> key) {
    baseFindings.removeIf(old -> {
      int at = 0;
      while (at < from.size() && !key.apply(from.get(at)).equals(key.apply(old))) {
        at++;
      }
      return at < from.size() && from.remove(at) != null;
    });
  }

  /**
   * Every rule that reports errors or warnings needs at least two test cases, including one
   * mutation of a valid bundle.
   */
  @Test
  void everyErrorAndWarningIsExpectedInSeveralCases() throws IOException {
    Map<String, Set<String>> mutations = new TreeMap<>();
    for (Mutation mutation : RuleCases.mutations()) {
      boolean isNew =
          mutations.computeIfAbsent(mutation.rule(), rule -> new TreeSet<>()).add(mutation.name());
      assertTrue(isNew, mutation.rule() + " has two mutations named " + mutation.name());
    }
    Set<String> few = new TreeSet<>();
    for (RegisteredRule each : RegisteredRule.all()) {
      String id = each.rule().id();
      long alone = RuleCases.forRule(id).keySet().stream()
          .filter(name -> name.startsWith("bad-"))
          .count();
      int inGoodBundles = mutations.getOrDefault(id, Set.of()).size();
      if (each.rule().severity() != Severity.INFO
          && (inGoodBundles == 0 || inGoodBundles + alone < 2)) {
        few.add(id);
      }
    }
    assertEquals(Set.of(), few, "rules with only one case, or with no mutation of a good bundle");
  }
}
