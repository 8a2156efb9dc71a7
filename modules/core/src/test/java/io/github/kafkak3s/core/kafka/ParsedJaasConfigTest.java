package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.kafka.ParsedJaasConfig.Section;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.SyntaxError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ParsedJaasConfigTest {
  private static Optional<SyntaxError> syntaxErrorOf(String file) {
    return ParsedJaasConfig.parseFile(file).orElseThrow().syntaxError();
  }

  @Test
  void parsesSectionsModulesAndOptions() {
    ParsedJaasConfig text = ParsedJaasConfig.parseFile(
            "/* who */ client.KafkaServer {\n a.B required // one\n user_a=\"x;y\" z=w; };")
        .orElseThrow();
    assertEquals(Optional.empty(), text.syntaxError());
    Section section = text.sections().get(0);
    assertEquals("client.KafkaServer", section.name());
    assertEquals(Map.of("user_a", "x;y", "z", "w"), section.modules().get(0).options());
  }

  @Test
  void reportsLineOfMissingSemicolon() {
    String last = "a semicolon after the last option";
    assertEquals(
        Optional.of(new SyntaxError(2, last)), syntaxErrorOf("A { a.B required\n c=\"d\"\n};"));
    assertEquals(
        Optional.of(new SyntaxError(1, last)),
        syntaxErrorOf("A { a.B required\n a.C required; };"));
    assertEquals(
        Optional.of(new SyntaxError(2, "a semicolon after the closing brace")),
        syntaxErrorOf("A { a.B required;\n}\nC { a.B required; };"));
  }

  @Test
  void rejectsUnquotedNumbers() {
    assertEquals(
        Optional.of(new SyntaxError(1, "the value of an option")),
        ParsedJaasConfig.parsePropertyValue("a.B required password=123;")
            .orElseThrow()
            .syntaxError());
  }

  @Test
  void allowsPlaceholderOnlyInQuotedValue() {
    ParsedJaasConfig text =
        ParsedJaasConfig.parsePropertyValue("a.B required password=\"\0\";").orElseThrow();
    assertEquals(List.of("\0"), List.copyOf(modules(text).get(0).options().values()));
    assertEquals(Optional.empty(), ParsedJaasConfig.parsePropertyValue("a.B required \0;"));
    assertEquals(Optional.empty(), ParsedJaasConfig.parsePropertyValue("\0"));
  }

  private static List<ParsedJaasConfig.LoginModuleEntry> modules(ParsedJaasConfig text) {
    return text.sections().get(0).modules();
  }
}
