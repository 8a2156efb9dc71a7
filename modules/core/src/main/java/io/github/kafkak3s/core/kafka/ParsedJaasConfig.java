package io.github.kafkak3s.core.kafka;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A parsed JAAS configuration, from a {@code -Djava.security.auth.login.config} file or from
 * {@code sasl.jaas.config}. Parsing follows the JDK's {@code ConfigFile} and Kafka's
 * {@code JaasConfig}. A NUL character is a placeholder for unknown text.
 *
 * @param sections the sections before the first error; a property value has one unnamed section
 * @param syntaxError the first syntax error, if any
 */
public record ParsedJaasConfig(List<Section> sections, Optional<SyntaxError> syntaxError) {
  public ParsedJaasConfig {
    sections = List.copyOf(sections);
  }

  /** A named group of login modules, such as {@code KafkaServer}. */
  public record Section(String name, List<LoginModuleEntry> modules) {
    public Section {
      modules = List.copyOf(modules);
    }
  }

  /**
   * A login module.
   *
   * @param type the module's class name
   * @param options the module's options, which can include passwords and must never appear in
   *     messages
   */
  public record LoginModuleEntry(String type, Map<String, String> options) {
    public LoginModuleEntry {
      options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /**
     * Returns Kafka's built-in login module for a SASL mechanism.
     *
     * @param mechanism the mechanism in upper case: PLAIN, SCRAM or OAUTHBEARER
     */
    public static LoginModuleEntry forMechanism(String mechanism, Map<String, String> options) {
      String type = switch (mechanism) {
        case "PLAIN" -> "plain.Plain";
        case "OAUTHBEARER" -> "oauthbearer.OAuthBearer";
        default -> "scram.Scram";
      };
      return new LoginModuleEntry(
          "org.apache.kafka.common.security." + type + "LoginModule", options);
    }

    /** Formats this module as a {@code sasl.jaas.config} value. */
    public String toPropertyValue() {
      StringBuilder text = new StringBuilder(type).append(" required");
      options.forEach((name, value) -> text.append(' ')
          .append(name)
          .append("=\"")
          .append(value.replace("\\", "\\\\").replace("\"", "\\\""))
          .append('"'));
      return text.append(';').toString();
    }

    /** Returns the module's user name; empty if it is missing or a placeholder. */
    public Optional<String> username() {
      return Optional.ofNullable(options.get("username"))
          .filter(name -> !name.isEmpty() && name.chars().noneMatch(c -> "\0$<".indexOf(c) >= 0));
    }

    @Override
    public String toString() {
      return type;
    }
  }

  /**
   * A syntax error.
   *
   * @param line the 1-based line number
   * @param expected a description of the expected token
   */
  public record SyntaxError(int line, String expected) {}

  /**
   * Parses a JAAS file. Returns empty if a placeholder for unknown text could change its structure.
   */
  public static Optional<ParsedJaasConfig> parseFile(String text) {
    return new JaasParser(text, false).parseFile();
  }

  /**
   * Parses a {@code sasl.jaas.config} value. Returns empty if a placeholder for unknown text could
   * change its structure.
   */
  public static Optional<ParsedJaasConfig> parsePropertyValue(String text) {
    return new JaasParser(text, true).parsePropertyValue();
  }
}
