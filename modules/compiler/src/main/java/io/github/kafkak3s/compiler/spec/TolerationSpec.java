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
      ValueTypes.integer(0, Integer.MAX_VALUE),
      "forever",
      "The number of seconds for which a NoExecute taint is tolerated.");

  private TolerationSpec(ParsedEntries values) {
    super(values);
  }

  @Override
  void checkFieldConflicts(Findings findings) {
    boolean exists = optionalValue(OPERATOR).filter("Exists"::equals).isPresent();
    if (find(KEY).isEmpty() && !exists) {
      reportInvalidToleration("a toleration without a key needs the operator Exists", findings);
    }
    if (exists && find(VALUE).isPresent()) {
      reportInvalidToleration("a toleration with the operator Exists takes no value", findings);
    }
    if (find(SECONDS).isPresent()
        && optionalValue(EFFECT).filter("NoExecute"::equals).isEmpty()) {
      reportInvalidToleration("tolerationSeconds needs the effect NoExecute", findings);
    }
  }

  private void reportInvalidToleration(String message, Findings findings) {
    findings.add(WRONG_TYPE, location(), message + "; the API server rejects it", "");
  }
}
