package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.yaml.snakeyaml.Yaml;

/** Checks the invariants of all rules, rule pages and rule test cases. */
class RuleCatalogueTest {
  private static final Path PAGES = CaseFiles.repositoryRoot().resolve("docs/rules");
  private static final String INDEX = "index.md";
  private static final List<String> SECTIONS =
      List.of("## Problem", "## Example", "## What happens", "## Fix", "## When to suppress");

  /** Matches a class that implements LintRule or one of its subinterfaces. */
  private static final Pattern RULE_CLASS = Pattern.compile("class \\w+ implements \\w*Rule\\b");

  /** The optional keys in the front matter of a rule page. */
  private static final Set<String> OPTIONAL_KEYS = Set.of(
      "retired",
      "was",
      "per-value",
      "precedes",
      "follows",
      "yaml-field",
      "yaml-help",
      "yaml-ignored");

  @Test
  void idsAndNamesAreUniqueAndNeverReused() {
    Set<String> names = new HashSet<>();
    for (RuleTable.Row row : RuleTable.rows()) {
      Rule rule = row.rule();
      assertTrue(rule.id().matches("KK[0-9]{4}"), rule.id());
      assertTrue(rule.slug().matches("[a-z][a-zA-Z0-9]*(-[a-zA-Z0-9]+)*"), rule.slug());
      assertTrue(names.add(rule.id()), rule.id());
      assertTrue(names.add(rule.slug()), rule.slug());
      rule.oldSlugs().forEach(old -> assertTrue(names.add(old), old));
      assertTrue(rule.impact() != Impact.NONE || rule.severity() == Severity.INFO, rule.id());
      assertTrue(!rule.summary().isBlank() && !rule.summary().endsWith("."), rule.id());
      for (String word : row.extraKeys().keySet()) {
        assertTrue(
            OPTIONAL_KEYS.contains(word),
            "%s: \"%s\" is not one of %s".formatted(rule.id(), word, OPTIONAL_KEYS));
      }
    }
  }

  /** GitHub renders front matter as a table, and shows an error if it is not valid YAML. */
  @Test
  void frontMatterOfEveryPageParsesAsYaml() throws IOException {
    for (RuleTable.Row row : RuleTable.rows()) {
      String page = Files.readString(PAGES.resolve(row.rule().pageFileName()));
      Map<String, Object> head = new Yaml().load(page.split("(?m)^---$")[1]);
      assertEquals(row.rule().summary(), head.get("summary"));
      row.extraKeys()
          .forEach((key, value) -> assertEquals(value.isEmpty() ? true : value, head.get(key)));
    }
  }

  @Test
  void manualListsUncountedInfoRules() throws IOException {
    String manual = Files.readString(CaseFiles.repositoryRoot().resolve("docs/lint.md"));
    String uncounted = RuleTable.rows().stream()
        .filter(row -> !row.isRetired())
        .map(RuleTable.Row::rule)
        .filter(rule -> rule.impact() == Impact.NONE)
        .map(Rule::id)
        .sorted()
        .collect(Collectors.joining(", "));
    assertTrue(manual.contains("Infos that need no action: " + uncounted + " |"), uncounted);
  }

  @TestFactory
  Stream<DynamicTest> everyRuleHasAPageAndCases() {
    return RuleTable.rows().stream()
        .map(row -> dynamicTest(
            row.rule().id(), () -> assertEquals(List.of(), missingDocumentationAndCases(row))));
  }

  private static List<String> missingDocumentationAndCases(RuleTable.Row row) throws IOException {
    Rule rule = row.rule();
    List<String> lacks = new ArrayList<>();
    String text = RuleTable.readPageBody(rule);
    if (!text.startsWith("# " + rule.id() + " " + rule.slug() + "\n")) {
      lacks.add("docs/rules/" + rule.pageFileName() + " with its title");
    }
    if (row.isRetired()) {
      if (!text.contains("\n\nRetired: ")) {
        lacks.add("why it is retired");
      }
      return lacks;
    }
    int at = 0;
    for (String section : SECTIONS) {
      int found = text.indexOf("\n" + section + "\n\n", at);
      if (found < 0) {
        lacks.add("section " + section);
      } else {
        at = found;
      }
    }
    if (row.check().isEmpty()) {
      return lacks;
    }
    Set<String> cases = RuleCases.forRule(rule.id()).keySet();
    for (String kind : List.of("bad-", "good-")) {
      if (cases.stream().noneMatch(name -> name.startsWith(kind))) {
        lacks.add("a case " + kind + "…");
      }
    }
    return lacks;
  }

  @Test
  void everyPageAndCaseBelongsToARule() throws IOException {
    List<String> orphans = new ArrayList<>();
    try (Stream<Path> pages = Files.list(PAGES)) {
      pages
          .map(page -> page.getFileName().toString())
          .filter(name -> !name.equals(INDEX))
          .filter(name -> RuleTable.rows().stream()
              .noneMatch(row -> row.rule().pageFileName().equals(name)))
          .forEach(orphans::add);
    }
    for (String id : RuleCases.ruleIds()) {
      if (RegisteredRule.all().stream().noneMatch(rule -> rule.rule().id().equals(id))) {
        orphans.add(id);
      }
    }
    assertEquals(List.of(), orphans);
  }

  @Test
  void precedenceAndCausesReferToExistingRules() {
    for (RegisteredRule rule : RegisteredRule.all()) {
      Set<String> others = new HashSet<>(rule.causes());
      rule.supersededRules().forEach(each -> others.add(each.ruleId()));
      others.forEach(
          id -> assertTrue(RuleTable.find(id).isPresent(), rule.rule().id() + id));
    }
  }

  @Test
  void successorOfRetiredRuleIsActive() {
    for (RuleTable.Row row : RuleTable.rows()) {
      String id = row.currentRule().id();
      boolean isReported = !RuleTable.find(id).orElseThrow().isRetired();
      assertTrue(isReported || id.equals(row.rule().id()), row.rule().id());
    }
  }

  @Test
  void precedenceHasNoCycles() {
    Map<String, Set<String>> superseded = new HashMap<>();
    for (RegisteredRule rule : RegisteredRule.all()) {
      Set<String> ids = new HashSet<>();
      rule.supersededRules().forEach(each -> ids.add(each.ruleId()));
      superseded.put(rule.rule().id(), ids);
    }
    // Repeatedly drop the rules that supersede none of the remaining rules. Any rule that is left
    // over indicates a cycle.
    while (superseded.values().removeIf(ids -> Collections.disjoint(ids, superseded.keySet()))) {}
    assertEquals(Map.of(), superseded);
  }

  /** Lint runs only the classes that the rule table names, so an unlisted class would never run. */
  @Test
  void everyRuleClassIsListedInRuleTable() throws IOException {
    Path classes = CaseFiles.repositoryRoot()
        .resolve("modules/lint/src/main/java/io/github/kafkak3s/lint/rules");
    Set<String> left = new TreeSet<>();
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        if (RULE_CLASS.matcher(Files.readString(file)).find()) {
          String name = classes.relativize(file).toString().replaceAll("[/\\\\]", ".");
          left.add(name.substring(0, name.length() - ".java".length()));
        }
      }
    }
    List<String> faults = new ArrayList<>();
    for (RuleTable.Row row : RuleTable.rows()) {
      if (!row.check().isEmpty() && !left.remove(row.check())) {
        faults.add("%s names %s, which is not a rule class in lint.rules or belongs to another page"
            .formatted(row.rule().pageFileName(), row.check()));
      }
    }
    left.forEach(name -> faults.add(name + " is not named by any page in docs/rules"));
    assertEquals(List.of(), faults);
  }

  @Test
  void indexIsUpToDate() throws IOException {
    GoldenFiles.assertFileMatches(PAGES.resolve(INDEX), RuleIndex.renderMarkdown());
  }
}
