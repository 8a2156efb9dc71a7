package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The value of a client quota: a positive integer or, for a byte rate, a size per second. */
record QuotaType() implements ValueType.Scalar<Integer> {
  static final ValueType<Map<String, Located<Integer>>> BY_NAME = ValueTypes.mapOf(
      ValueTypes.text(
          "a quota name (producer_byte_rate, consumer_byte_rate, request_percentage or"
              + " controller_mutation_rate)",
          "producer_byte_rate|consumer_byte_rate|request_percentage|controller_mutation_rate"),
      new QuotaType());

  @Override
  public Optional<Integer> parse(YamlScalar scalar, Findings findings) {
    String name = scalar.pointer().substring(scalar.pointer().lastIndexOf('/') + 1);
    String text =
        name.equals("request_percentage") ? scalar.text().replaceFirst(" ?%$", "") : scalar.text();
    Optional<String> number =
        new ConfigValue(name, text, scalar.location(), findings).toNumberText();
    if (number.isEmpty()) {
      return Optional.empty();
    }
    long value = number.get().matches("\\+?[0-9]{1,18}") ? Long.parseLong(number.get()) : 0;
    if (value < 1 || value > Integer.MAX_VALUE) {
      return ValueTypes.reportInvalid(
          scalar, description(), "to set no limit, remove the quota", WRONG_TYPE, findings);
    }
    return Optional.of((int) value);
  }

  @Override
  public Map<String, Object> schema(boolean partial) {
    return Json.object("type", List.of("integer", "string"), "minimum", 1, "pattern", "^[0-9]");
  }

  @Override
  public String description() {
    return "a positive integer or, for a byte rate, a size below 2Gi";
  }
}
