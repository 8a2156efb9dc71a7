package io.github.kafkak3s.lint;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Place;
import io.github.kafkak3s.core.diagnostics.Related;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the linter merges, orders and links the findings of different rules. */
class LinterTest {
  private static final String TEXT = """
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
  private record Told(
      Rule rule,
      boolean isPerValue,
      List<Precedence> precedes,
      List<String> causes,
      Consumer<Reporter> reports) {
    Told(String id, Consumer<Reporter> reports) {
      this(rule(id, Impact.OTHER, ERROR), false, List.of(), List.of(), reports);
    }

    private static Rule rule(String id, Impact impact, Severity severity) {
      return new Rule(id, "rule-" + id, impact, severity, "it is told to", List.of());
    }

    Told perValue() {
      return new Told(rule, true, precedes, causes, reports);
    }

    Told before(String other) {
      return new Told(rule, isPerValue, List.of(Precedence.parse(other)), causes, reports);
    }

    Told after(String cause) {
      return new Told(rule, isPerValue, precedes, List.of(cause), reports);
    }

    ListedRule listed() {
      return new ListedRule(
          rule,
          rule.severity(),
          isPerValue,
          precedes,
          causes,
          OwnOutput.SAME,
          (bundle, reporter) -> reports.accept(reporter));
    }
  }

  private static Place at(int line, String pointer) {
    return new Place("x.yaml", line, 3, pointer);
  }

  private static List<String> judge(Told... rules) {
    return findings(rules).stream().map(RuleCase::shown).toList();
  }

  private static List<Finding> findings(Told... rules) {
    LintInput subject = Bundles.of(Map.of("x.yaml", TEXT), LintContext.NONE);
    return Bundles.check(Stream.of(rules).map(Told::listed).toList(), subject).stream()
        .map(ObjectFinding::finding)
        .toList();
  }

  @Test
  void keepsOneFindingForEachObject() {
    Told rule = new Told("KK1001", reporter -> {
      reporter.at(at(12, "/data/a"), "third");
      reporter.at(at(6, "/data/b"), "second");
      reporter.at(at(5, "/data/a"), "first").severity(WARNING);
    });
    assertEquals(List.of("x.yaml:6 KK1001 error", "x.yaml:12 KK1001 error"), judge(rule));
    Finding worst = findings(rule).get(0);
    assertEquals("second", worst.message());
    assertEquals(List.of(new Related(at(5, "/data/a"), "first")), worst.related());
    assertEquals(3, judge(rule.perValue()).size());
  }

  @Test
  void theMoreExactRuleSpeaksOfAValue() {
    Told exact = new Told("KK3001", reporter -> reporter.at(at(5, "/data/a"), "x"));
    Told other = new Told("KK3009", reporter -> {
      reporter.at(at(5, "/data/a"), "same");
      reporter.at(at(6, "/data/b"), "another value");
    });
    assertEquals(
        List.of("x.yaml:5 KK3001 error", "x.yaml:6 KK3009 error"),
        judge(other.perValue(), exact.before("KK3009")));
  }

  @Test
  void valuesAtOnePlaceAreToldApartByName() {
    Told exact =
        new Told("KK3001", reporter -> reporter.at(at(5, "/data/a"), "x").about("node.id"));
    Told other = new Told("KK3009", reporter -> {
      reporter.at(at(5, "/data/a"), "same").about("node.id");
      reporter.at(at(5, "/data/a"), "another").about("log.dirs");
    });
    Told first = exact.perValue().before("KK3009");
    assertEquals(2, judge(first, other.perValue()).size());
  }

  @Test
  void theMoreExactRuleSpeaksOfAnObject() {
    Told exact = new Told("KK4001", reporter -> reporter.at(at(5, "/data/a"), "x"));
    Told other = new Told("KK3002", reporter -> {
      reporter.at(at(6, "/data/b"), "same object");
      reporter.at(at(12, "/data/a"), "another object");
    });
    assertEquals(
        List.of("x.yaml:5 KK4001 error", "x.yaml:12 KK3002 error"),
        judge(other, exact.before("object:KK3002")));
  }

  @Test
  void whatIsLeftOutHidesNothing() {
    Told most = new Told("KK4001", reporter -> reporter.at(at(5, "/data/a"), "x"));
    Told more = new Told("KK3002", reporter -> reporter.at(at(5, "/data/a"), "x"));
    Told least = new Told("KK3004", reporter -> reporter.at(at(5, "/data/a"), "x"));
    assertEquals(
        List.of("x.yaml:5 KK3004 error", "x.yaml:5 KK4001 error"),
        judge(more.before("KK3004"), most.before("KK3002"), least));
  }

  @Test
  void effectsAreLinkedWithTheirCause() {
    Told cause = new Told("KK2101", reporter -> reporter.at(at(5, "/data/a"), "x"));
    Told effect =
        new Told("KK2102", reporter -> reporter.at(at(6, "/data/b"), "y")).after("KK2101");
    Told told =
        new Told("KK1002", reporter -> reporter.at(at(12, "/data/a"), "z").causedBy("KK1001"));
    assertEquals(
        List.of("", "KK2101", ""),
        findings(cause, effect, told).stream().map(Finding::cause).toList());
    assertEquals(List.of(""), findings(effect).stream().map(Finding::cause).toList());
    Told root = new Told("KK1001", reporter -> reporter.at(at(6, "/data/b"), "x"));
    assertEquals(
        List.of("", "KK1001"), findings(root, told).stream().map(Finding::cause).toList());
  }

  @Test
  void oneNodeHasNoAvailabilityToLose() {
    Rule rule = Told.rule("KK7004", Impact.UNAVAILABLE, WARNING);
    Told grace = new Told(rule, false, List.of(), List.of(), told -> told.at(at(5, ""), "x"));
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
      LintInput subject = Bundles.of(Map.of("x.yaml", text), LintContext.NONE);
      Finding finding = Bundles.check(List.of(grace.listed()), subject).get(0).finding();
      assertEquals(impact, finding.impact());
      assertEquals(WARNING, finding.severity());
    });
  }

  @Test
  void ordersByPlaceAndId() {
    Told b = new Told("KK9002", reporter -> reporter.at(at(5, "/data/a"), "x"));
    Told a = new Told("KK1002", reporter -> reporter.at(at(5, "/data/a"), "x"));
    Told first = new Told("KK9005", reporter -> reporter.at(at(1, ""), "x"));
    assertEquals(
        List.of("x.yaml:1 KK9005 error", "x.yaml:5 KK1002 error", "x.yaml:5 KK9002 error"),
        judge(b, a, first));
  }

  @Test
  void whatCannotBeReadIsAFinding() {
    LintInput subject = Bundles.of(Map.of("x.yaml", "a: [\n"), LintContext.NONE);
    assertEquals(1, Bundles.check(List.of(), subject).size());
  }
}
