package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.kafka.JaasText.Fault;
import io.github.kafkak3s.core.kafka.JaasText.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JaasTextTest {
  private static Optional<Fault> fault(String file) {
    return JaasText.parseFile(file).orElseThrow().fault();
  }

  @Test
  void parsesSectionsModulesAndOptions() {
    JaasText text = JaasText.parseFile(
            "/* who */ client.KafkaServer {\n a.B required // one\n user_a=\"x;y\" z=w; };")
        .orElseThrow();
    assertEquals(Optional.empty(), text.fault());
    Section section = text.sections().get(0);
    assertEquals("client.KafkaServer", section.name());
    assertEquals(Map.of("user_a", "x;y", "z", "w"), section.modules().get(0).options());
  }

  @Test
  void reportsLineOfMissingSemicolon() {
    String last = "a semicolon after the last option";
    assertEquals(Optional.of(new Fault(2, last)), fault("A { a.B required\n c=\"d\"\n};"));
    assertEquals(Optional.of(new Fault(1, last)), fault("A { a.B required\n a.C required; };"));
    assertEquals(
        Optional.of(new Fault(2, "a semicolon after the closing brace")),
        fault("A { a.B required;\n}\nC { a.B required; };"));
  }

  @Test
  void numbersNeedQuotes() {
    assertEquals(
        Optional.of(new Fault(1, "the value of an option")),
        JaasText.option("a.B required password=123;").orElseThrow().fault());
  }

  @Test
  void allowsPlaceholderOnlyInQuotedValue() {
    JaasText text = JaasText.option("a.B required password=\"\0\";").orElseThrow();
    assertEquals(List.of("\0"), List.copyOf(modules(text).get(0).options().values()));
    assertEquals(Optional.empty(), JaasText.option("a.B required \0;"));
    assertEquals(Optional.empty(), JaasText.option("\0"));
  }

  private static List<JaasText.Module> modules(JaasText text) {
    return text.sections().get(0).modules();
  }
}
