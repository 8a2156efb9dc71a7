package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The {@code podDisruptionBudget} field: how many pods a drain may evict at a time.
 *
 * @param kind whether the budget is computed, explicit or disabled
 * @param number the explicit number of pods
 */
public record DisruptionBudgetSpec(Kind kind, OptionalInt number) {
  /** How the budget is determined. */
  public enum Kind {
    /** Computed from replication factors, min in-sync replicas and the quorum. */
    AUTO,
    /** Set explicitly in kafka.yaml. */
    NUMBER,
    /** No PodDisruptionBudget is generated. */
    NONE
  }

  /** The default value, {@code auto}. */
  static final DisruptionBudgetSpec AUTO = new DisruptionBudgetSpec(Kind.AUTO, OptionalInt.empty());

  static final ValueType<DisruptionBudgetSpec> TYPE = new Type();

  private record Type() implements ValueType.Scalar<DisruptionBudgetSpec> {
    @Override
    public Optional<DisruptionBudgetSpec> parse(YamlScalar scalar, Findings findings) {
      String text = scalar.text();
      if (text.equals("auto")) {
        return Optional.of(AUTO);
      }
      if (text.equals("none")) {
        return Optional.of(new DisruptionBudgetSpec(Kind.NONE, OptionalInt.empty()));
      }
      if (scalar.isPlain() && text.matches("[1-9][0-9]{0,3}")) {
        return Optional.of(
            new DisruptionBudgetSpec(Kind.NUMBER, OptionalInt.of(Integer.parseInt(text))));
      }
      return ValueTypes.reportInvalid(
          scalar,
          description(),
          text.equals("0")
              ? "write \"none\" if you want no PodDisruptionBudget. A budget of 0 would block every node drain"
              : "",
          WRONG_TYPE,
          findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of(
          "anyOf",
          List.of(
              Map.of("enum", List.of("auto", "none")),
              Map.of("type", "integer", "minimum", 1, "maximum", 9999)));
    }

    @Override
    public String description() {
      return "auto, none, or an integer from 1 to 9999";
    }
  }
}
