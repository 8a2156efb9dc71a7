package io.github.kafkak3s.core.diagnostics;

import io.github.kafkak3s.core.yaml.FrontMatter;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The catalogue of all rules, read from the front matter of the pages in docs/rules. A page's file
 * name consists of the rule's id, which is never reused, and its slug. The front matter keys are:
 *
 * <pre>
 * summary       one-line description, shown in the rule index and in reports
 * severity      default severity; warning..error if some findings are errors
 * impact        the effect of a violation, see {@link Impact}
 * check         class under lint.rules; omitted if the compiler or a goal reports the rule
 * retired       true, or the id of the replacement rule; the summary gives the reason.
 *               Suppressions and baselines may still use the retired id
 * was           previous slugs, which remain valid
 * per-value     true to report each value separately instead of as related locations
 * precedes      less specific rules that this rule suppresses for the same value; prefix with
 *               object:, cluster: or service: to widen the scope
 * follows       rules whose findings can be the root cause, most likely first
 * yaml-field    for generated manifests: the kafka.yaml field that fixes the finding
 * yaml-help     for generated manifests: replacement help text
 * yaml-ignored  true if the compiler generates this on purpose, so an info needs no action
 * </pre>
 */
public final class RuleTable {
  private static final String PAGES = "pages/";
  private static final String RETIRED = "retired";
  private static final Map<String, Row> ROWS = readAll();

  /**
   * A rule together with the other keys of its page's front matter.
   *
   * @param maxSeverity the highest severity that the rule's findings can have
   * @param check the class under {@code lint.rules} that implements the rule; empty if the compiler
   *     or a goal reports it
   * @param extraKeys the remaining front matter keys; flags have an empty value
   */
  public record Row(Rule rule, Severity maxSeverity, String check, Map<String, String> extraKeys) {
    /** Returns whether the rule is no longer reported under this id. */
    public boolean isRetired() {
      return extraKeys.containsKey(RETIRED);
    }

    /** Returns the replacement of a retired rule if it has one, otherwise this rule. */
    public Rule currentRule() {
      String other = extraKeys.getOrDefault(RETIRED, "");
      return other.isEmpty() ? rule : RuleTable.rule(other);
    }
  }

  private RuleTable() {}

  /** Returns all rows, sorted by id. */
  public static Collection<Row> rows() {
    return ROWS.values();
  }

  /** Returns the rule with the given id, which must exist. */
  public static Rule rule(String id) {
    return ROWS.get(id).rule();
  }

  /** Finds a row by rule id, slug or previous slug. */
  public static Optional<Row> find(String name) {
    return rows().stream().filter(row -> row.rule().isNamed(name)).findFirst();
  }

  /** Returns the slugs of all rules that are not retired. */
  public static List<String> slugs() {
    return rows().stream()
        .filter(row -> !row.isRetired())
        .map(row -> row.rule().slug())
        .toList();
  }

  /** Returns the ids of the retired rules that the given rule replaces. */
  public static List<String> replacedRuleIds(String id) {
    return rows().stream()
        .filter(row -> id.equals(row.extraKeys().get(RETIRED)))
        .map(row -> row.rule().id())
        .toList();
  }

  /** Returns a rule's page without its front matter. */
  public static String readPageBody(Rule rule) {
    String text = Resources.readText(RuleTable.class, PAGES + rule.pageFileName());
    return FrontMatter.of(rule.pageFileName(), text).body();
  }

  private static Map<String, Row> readAll() {
    Map<String, Row> rows = new TreeMap<>();
    for (Map.Entry<String, String> page :
        Resources.readDirectory(RuleTable.class, PAGES).entrySet()) {
      Row row = parseRow(page.getKey(), page.getValue());
      if (rows.put(row.rule().id(), row) != null) {
        throw new IllegalArgumentException(row.rule().id() + " has two pages");
      }
    }
    return Collections.unmodifiableMap(rows);
  }

  /**
   * Parses a page's front matter.
   *
   * @throws IllegalArgumentException if the front matter is incomplete or invalid
   */
  static Row parseRow(String file, String page) {
    Map<String, String> head = new LinkedHashMap<>(FrontMatter.of(file, page).values());
    head.replaceAll((key, value) -> value.equals("true") ? "" : value);
    String summary = head.remove("summary");
    String severity = head.remove("severity");
    String impact = head.remove("impact");
    String check = head.remove("check");
    if (summary == null || severity == null || impact == null) {
      throw new IllegalArgumentException(file + " needs a head with summary, severity and impact");
    }
    int dash = file.indexOf('-');
    int to = severity.indexOf("..");
    Rule rule = new Rule(
        file.substring(0, dash),
        file.substring(dash + 1, file.lastIndexOf('.')),
        parseEnumConstant(Impact.class, impact, file),
        parseEnumConstant(Severity.class, to < 0 ? severity : severity.substring(0, to), file),
        summary,
        head.containsKey("was") ? List.of(head.get("was").split(" ")) : List.of());
    Severity max = to < 0
        ? rule.severity()
        : parseEnumConstant(Severity.class, severity.substring(to + 2), file);
    return new Row(rule, max, check == null ? "" : check, head);
  }

  private static <E extends Enum<E>> E parseEnumConstant(Class<E> type, String word, String file) {
    try {
      return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s has \"%s\", which is not a valid %s".formatted(file, word, type.getSimpleName()), e);
    }
  }
}
