package io.github.kafkak3s.compiler.spec;

import java.util.Map;

/** The {@code logging} section, which sets the log levels and the log format. */
public final class LoggingSpec extends SpecSection<LoggingSpec> {
  /** The log levels common to log4j 1 and 2. */
  private static final ValueType<String> LEVEL =
      ValueTypes.oneOf("OFF", "FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE", "ALL");

  static final SectionType<LoggingSpec> SECTION_TYPE =
      new SectionType<>("log levels", LoggingSpec::new);

  public static final Field<LoggingSpec, String> ROOT =
      SECTION_TYPE.optional("root", LEVEL, "INFO", "INFO", "The level of the root logger.");
  public static final Field<LoggingSpec, Map<String, Located<String>>> LOGGERS =
      SECTION_TYPE.optional(
          "loggers",
          ValueTypes.mapOf(ValueTypes.text("a logger name", "[A-Za-z0-9_.$-]+"), LEVEL),
          Map.of(),
          "none",
          "Log levels by logger name, such as `kafka.request.logger: WARN`.");
  public static final Field<LoggingSpec, Format> FORMAT = SECTION_TYPE.optional(
      "format",
      ValueTypes.choice(Format.values()),
      Format.TEXT,
      "text",
      "The log format. `json` writes one JSON object per line, for Loki or Elasticsearch,"
          + " and requires Kafka 4.0 or later.");

  private LoggingSpec(ParsedEntries values) {
    super(values);
  }

  public String rootLevel() {
    return value(ROOT);
  }

  /** Returns the level by logger name, sorted by name. */
  public Map<String, String> levelsByLogger() {
    return Located.withoutLocations(value(LOGGERS));
  }

  /** Returns whether logs are written as one JSON object per line. */
  public boolean isJson() {
    return value(FORMAT) == Format.JSON;
  }

  /** The log output format. */
  public enum Format {
    /** Kafka's standard text layout. */
    TEXT,
    /** One JSON object per line, including any stack trace. */
    JSON
  }
}
