package io.github.kafkak3s.lint;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.LintContext;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the linter merges, orders and links the findings of different rules. */
class LinterTest {
  private static final String MANIFESTS = """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: one}
      data:
        a: 1
        b: 2
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: two}
      data:
        a: 1
      """;

  /** A stub rule that reports the findings that a test supplies. */
  private record StubRule(
      Rule rule,
      boolean isPerValue,
      List<Precedence> supersededRules,
      List<String> causes,
      Consumer<Reporter> reports) {
    StubRule(String id, Consumer<Reporter> reports) {
      this(rule(id, Impact.OTHER, ERROR), false, List.of(), List.of(), reports);
    }

    private static Rule rule(String id, Impact impact, Severity severity) {
      return new Rule(id, "rule-" + id, impact, severity, "it is told to", List.of());
    }

    StubRule perValue() {
      return new StubRule(rule, true, supersededRules, causes, reports);
    }

    StubRule superseding(String ruleId) {
      return new StubRule(rule, isPerValue, List.of(Precedence.parse(ruleId)), causes, reports);
    }

    StubRule causedBy(String cause) {
      return new StubRule(rule, isPerValue, supersededRules, List.of(cause), reports);
    }

    RegisteredRule toListedRule() {
      return new RegisteredRule(
          rule,
          rule.severity(),
          isPerValue,
          supersededRules,
          causes,
          GeneratedOutputPolicy.DEFAULT,
          (bundle, reporter) -> reports.accept(reporter));
    }
  }

  private static SourceLocation locationAt(int line, String pointer) {
    return new SourceLocation("x.yaml", line, 3, pointer);
  }

  private static List<String> lint(StubRule... rules) {
    return runRules(rules).stream().map(RuleCase::formatFinding).toList();
  }

  private static List<Finding> runRules(StubRule... rules) {
    LintInput subject = Bundles.parse(Map.of("x.yaml", MANIFESTS), LintContext.NONE);
    return Bundles.runRules(Stream.of(rules).map(StubRule::toListedRule).toList(), subject).stream()
        .map(ObjectFinding::finding)
        .toList();
  }

  @Test
  void keepsOneFindingPerObject() {
    StubRule rule = new StubRule("KK1001", reporter -> {
      reporter.at(locationAt(12, "/data/a"), "third");
      reporter.at(locationAt(6, "/data/b"), "second");
      reporter.at(locationAt(5, "/data/a"), "first").severity(WARNING);
    });
    assertEquals(List.of("x.yaml:6 KK1001 error", "x.yaml:12 KK1001 error"), lint(rule));
    Finding worst = runRules(rule).get(0);
    assertEquals("second", worst.message());
    assertEquals(
        List.of(new RelatedLocation(
            locationAt(5, "/data/a"), "first", RelatedLocation.Kind.MERGED_FINDING)),
        worst.related());
    assertEquals(3, lint(rule.perValue()).size());
  }

  @Test
  void keepsFindingWithWorstImpactPerObject() {
    StubRule rule = new StubRule("KK5014", reporter -> {
      reporter.at(locationAt(5, "/data/a"), "clients").impact(Impact.CANNOT_SERVE);
      reporter.at(locationAt(6, "/data/b"), "brokers").impact(Impact.CANNOT_REPLICATE);
      reporter
          .at(locationAt(6, "/data/b"), "a warning")
          .impact(Impact.RECORDS_LOST)
          .severity(WARNING);
    });
    assertEquals(
        List.of("brokers"), runRules(rule).stream().map(Finding::message).toList());
  }

  @Test
  void serviceScopeComparesHostsAndIgnoresMessages() {
    StubRule exact = new StubRule(
        "KK5016",
        reporter ->
            reporter.at(locationAt(5, "/data/a"), "controller.quorum.voters").host("a-0.peers"));
    StubRule other = new StubRule("KK5002", reporter -> {
      reporter.at(locationAt(5, "/data/a"), "controller.quorum.voters").host("a-0.other");
      reporter.at(locationAt(6, "/data/b"), "a Service").host("kafka.peers.svc");
      reporter
          .at(locationAt(12, "/data/a"), "the same Service")
          .host("a-1.peers.shop.svc.cluster.local");
    });
    assertEquals(
        List.of("x.yaml:5 KK5002 error", "x.yaml:5 KK5016 error", "x.yaml:6 KK5002 error"),
        lint(exact.superseding("service:KK5002"), other.perValue()));
  }

  @Test
  void moreSpecificRuleWinsForSameValue() {
    StubRule exact = new StubRule("KK3001", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    StubRule other = new StubRule("KK3009", reporter -> {
      reporter.at(locationAt(5, "/data/a"), "same");
      reporter.at(locationAt(6, "/data/b"), "another value");
    });
    assertEquals(
        List.of("x.yaml:5 KK3001 error", "x.yaml:6 KK3009 error"),
        lint(other.perValue(), exact.superseding("KK3009")));
  }

  @Test
  void distinguishesValuesAtSameLocationByName() {
    StubRule exact = new StubRule(
        "KK3001", reporter -> reporter.at(locationAt(5, "/data/a"), "x").about("node.id"));
    StubRule other = new StubRule("KK3009", reporter -> {
      reporter.at(locationAt(5, "/data/a"), "same").about("node.id");
      reporter.at(locationAt(5, "/data/a"), "another").about("log.dirs");
    });
    StubRule first = exact.perValue().superseding("KK3009");
    assertEquals(2, lint(first, other.perValue()).size());
  }

  @Test
  void moreSpecificRuleWinsForSameObject() {
    StubRule exact = new StubRule("KK4001", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    StubRule other = new StubRule("KK3002", reporter -> {
      reporter.at(locationAt(6, "/data/b"), "same object");
      reporter.at(locationAt(12, "/data/a"), "another object");
    });
    assertEquals(
        List.of("x.yaml:5 KK4001 error", "x.yaml:12 KK3002 error"),
        lint(other, exact.superseding("object:KK3002")));
  }

  @Test
  void supersededFindingDoesNotHideOthers() {
    StubRule most = new StubRule("KK4001", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    StubRule more = new StubRule("KK3002", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    StubRule least = new StubRule("KK3004", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    assertEquals(
        List.of("x.yaml:5 KK3004 error", "x.yaml:5 KK4001 error"),
        lint(more.superseding("KK3004"), most.superseding("KK3002"), least));
  }

  @Test
  void linksEffectsToTheirCause() {
    StubRule cause = new StubRule("KK2101", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    StubRule effect = new StubRule("KK2102", reporter -> reporter.at(locationAt(6, "/data/b"), "y"))
        .causedBy("KK2101");
    StubRule told = new StubRule(
        "KK1002", reporter -> reporter.at(locationAt(12, "/data/a"), "z").causedBy("KK1001"));
    assertEquals(
        List.of("", "KK2101", ""),
        runRules(cause, effect, told).stream().map(Finding::cause).toList());
    assertEquals(List.of(""), runRules(effect).stream().map(Finding::cause).toList());
    StubRule root = new StubRule("KK1001", reporter -> reporter.at(locationAt(6, "/data/b"), "x"));
    assertEquals(
        List.of("", "KK1001"), runRules(root, told).stream().map(Finding::cause).toList());
  }

  @Test
  void lowersAvailabilityImpactForSingleNode() {
    Rule rule = StubRule.rule("KK7004", Impact.UNAVAILABLE, WARNING);
    StubRule grace =
        new StubRule(rule, false, List.of(), List.of(), told -> told.at(locationAt(5, ""), "x"));
    String pods = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          replicas: 1
          template:
            spec:
              containers: [{name: kafka, image: "apache/kafka:4.1.1"}]
        """;
    Map<String, Impact> expected =
        Map.of(pods, Impact.IN_PRODUCTION, pods.replace("s: 1", "s: 3"), Impact.UNAVAILABLE);
    expected.forEach((text, impact) -> {
      LintInput subject = Bundles.parse(Map.of("x.yaml", text), LintContext.NONE);
      Finding finding =
          Bundles.runRules(List.of(grace.toListedRule()), subject).get(0).finding();
      assertEquals(impact, finding.impact());
      assertEquals(WARNING, finding.severity());
    });
  }

  @Test
  void sortsByLocationThenRuleId() {
    StubRule b = new StubRule("KK9002", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    StubRule a = new StubRule("KK1002", reporter -> reporter.at(locationAt(5, "/data/a"), "x"));
    StubRule first = new StubRule("KK9005", reporter -> reporter.at(locationAt(1, ""), "x"));
    assertEquals(
        List.of("x.yaml:1 KK9005 error", "x.yaml:5 KK1002 error", "x.yaml:5 KK9002 error"),
        lint(b, a, first));
  }

  @Test
  void reportsUnparsableYaml() {
    LintInput subject = Bundles.parse(Map.of("x.yaml", "a: [\n"), LintContext.NONE);
    assertEquals(1, Bundles.runRules(List.of(), subject).size());
  }
}
