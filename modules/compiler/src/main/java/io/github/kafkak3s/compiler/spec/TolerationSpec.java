package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;

/** An entry of a pool's {@code tolerations}, validated with the API server's rules. */
public final class TolerationSpec extends SpecSection<TolerationSpec> {
  static final SectionType<TolerationSpec> SECTION_TYPE =
      new SectionType<>("a toleration", TolerationSpec::new);

  public static final Field<TolerationSpec, String> KEY =
      SECTION_TYPE.optional("key", FieldTypes.LABEL_KEY, "every key", "The taint's key.");
  public static final Field<TolerationSpec, String> OPERATOR = SECTION_TYPE.optional(
      "operator",
      ValueTypes.text("Exists or Equal", "Exists|Equal"),
      "Equal, as in Kubernetes",
      "How the taint's value is matched: Exists or Equal.");
  public static final Field<TolerationSpec, String> VALUE = SECTION_TYPE.optional(
      "value", FieldTypes.LABEL_VALUE, "none", "The taint's value, if the operator is Equal.");
  public static final Field<TolerationSpec, String> EFFECT = SECTION_TYPE.optional(
      "effect",
      ValueTypes.text(
          "NoSchedule, PreferNoSchedule or NoExecute", "NoSchedule|PreferNoSchedule|NoExecute"),
      "every effect",
      "The taint effect to tolerate: NoSchedule, PreferNoSchedule or NoExecute.");
  public static final Field<TolerationSpec, Integer> SECONDS = SECTION_TYPE.optional(
      "tolerationSeconds",
      TimeTypes.seconds(0, Integer.MAX_VALUE),
      "forever",
      "The number of seconds for which a NoExecute taint is tolerated.");

  private TolerationSpec(ParsedEntries values) {
    super(values);
  }

  @Override
  void checkFieldConflicts(Findings findings) {
    boolean exists = optionalValue(OPERATOR).filter("Exists"::equals).isPresent();
    if (find(KEY).isEmpty() && !exists) {
      reportInvalidToleration(
          "that has no key, unless its operator is Exists",
          "add a key, or set \"operator: Exists\"",
          findings);
    }
    if (exists && find(VALUE).isPresent()) {
      reportInvalidToleration(
          "that has both the operator Exists and a value",
          "remove the value, or set \"operator: Equal\"",
          findings);
    }
    if (find(SECONDS).isPresent()
        && optionalValue(EFFECT).filter("NoExecute"::equals).isEmpty()) {
      reportInvalidToleration(
          "that has tolerationSeconds, unless its effect is NoExecute",
          "set \"effect: NoExecute\", or remove tolerationSeconds",
          findings);
    }
  }

  private void reportInvalidToleration(String condition, String help, Findings findings) {
    findings.add(WRONG_TYPE, location(), "the API server rejects a toleration " + condition, help);
  }
}
