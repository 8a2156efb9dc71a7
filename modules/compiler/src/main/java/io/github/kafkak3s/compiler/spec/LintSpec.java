package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import java.util.Map;

/** The {@code lint} section. It does not affect the generated manifests. */
public final class LintSpec extends SpecSection<LintSpec> {
  static final SectionType<LintSpec> SECTION_TYPE =
      new SectionType<>("lint settings", LintSpec::new);

  public static final Field<LintSpec, FailOn> FAIL_ON = SECTION_TYPE.optional(
      "failOn",
      ValueTypes.choice(FailOn.values()),
      FailOn.ERROR,
      "error",
      "The lowest severity that fails the build.");
  public static final Field<LintSpec, Map<String, Located<RuleOverride>>> RULES =
      SECTION_TYPE.optional(
          "rules",
          ValueTypes.mapOf(
              ValueTypes.text("a rule id or name", "KK[0-9]{4}|[a-z][a-z0-9-]*"),
              RuleOverride.SECTION_TYPE),
          Map.of(),
          "none",
          "Severity overrides by rule id or name, such as `KK7007: {severity: off, reason: …}`.");

  private LintSpec(ParsedEntries values) {
    super(values);
  }

  /** Returns whether an override sets the severity of a rule to {@code off}. */
  public boolean turnsOff(Rule rule) {
    return value(RULES).entrySet().stream()
        .filter(each -> each.getValue().value().value(RuleOverride.SEVERITY) == Level.OFF)
        .flatMap(each -> RuleTable.find(each.getKey()).stream())
        .anyMatch(row -> row.currentRule().id().equals(rule.id()));
  }

  /** The lowest severity that fails the build. */
  public enum FailOn {
    /** Fail on errors. */
    ERROR,
    /** Fail on warnings and errors. */
    WARNING,
    /** Fail on any finding. */
    INFO,
    /** Never fail. */
    NEVER
  }

  /** The severity assigned to a rule's findings. */
  public enum Level {
    /** Report as errors. */
    ERROR,
    /** Report as warnings. */
    WARNING,
    /** Report as information. */
    INFO,
    /** Do not report. */
    OFF
  }

  /** The settings of one rule. */
  public static final class RuleOverride extends SpecSection<RuleOverride> {
    static final SectionType<RuleOverride> SECTION_TYPE =
        new SectionType<>("the settings of a rule", RuleOverride::new);

    public static final Field<RuleOverride, Level> SEVERITY = SECTION_TYPE.required(
        "severity",
        ValueTypes.choice(Level.values()),
        "The severity of the rule's findings. `off` disables the rule.");
    public static final Field<RuleOverride, String> REASON = SECTION_TYPE.required(
        "reason",
        ValueTypes.text("non-empty text", "\\s*\\S[\\s\\S]*"),
        "The reason for the override. An override without a reason has no effect.");

    private RuleOverride(ParsedEntries values) {
      super(values);
    }
  }
}
