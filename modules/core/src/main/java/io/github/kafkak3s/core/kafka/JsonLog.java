package io.github.kafkak3s.core.kafka;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The log format used with {@code logging.format: json}. */
public final class JsonLog {
  /**
   * The log4j 2 pattern for one JSON event. Kafka's images do not include the JSON template layout.
   */
  public static final String LOG4J_PATTERN =
      "{\"@timestamp\":\"%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z'}{UTC}\","
          + "\"level\":\"%p\",\"message\":\"%enc{%m}{JSON}\",\"logger\":\"%enc{%c}{JSON}\","
          + "\"thread\":\"%enc{%t}{JSON}\",\"stack_trace\":\"%enc{%xEx}{JSON}\"}%n";

  private static final String JSON_STRING_REGEX = "\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\"";
  private static final Pattern EVENT = Pattern.compile(
      "(?m)^\\{\"@timestamp\":\"([0-9-]+)T([0-9:]+)\\.([0-9]+)Z\",\"level\":\"([A-Z]+)\",\"message\":"
          + JSON_STRING_REGEX + ",\"logger\":" + JSON_STRING_REGEX + ",\"thread\":"
          + JSON_STRING_REGEX + ",\"stack_trace\":" + JSON_STRING_REGEX
          + "}$");
  private static final Pattern ESCAPED = Pattern.compile("\\\\(?:u([0-9A-Fa-f]{4})|(.))");

  private JsonLog() {}

  /** Converts JSON log lines to Kafka's standard text format. Other lines are unchanged. */
  public static String toText(String log) {
    return log.contains("{\"@timestamp\":")
        ? EVENT
            .matcher(log)
            .replaceAll(event -> Matcher.quoteReplacement(formatTextEvent(
                event.group(1) + " " + event.group(2) + "," + event.group(3),
                event.group(4),
                unescapeJson(event.group(5)),
                event.group(6),
                unescapeJson(event.group(8)))))
        : log;
  }

  private static String formatTextEvent(
      String time, String level, String message, String logger, String stackTrace) {
    String event = "[%s] %s %s (%s)".formatted(time, level, message, logger);
    return stackTrace.isBlank() ? event : event + "\n" + stackTrace.strip();
  }

  private static String unescapeJson(String text) {
    return ESCAPED
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(
            found.group(1) != null
                ? Character.toString(Integer.parseInt(found.group(1), 16))
                : switch (found.group(2)) {
                  case "n" -> "\n";
                  case "t" -> "\t";
                  case "r" -> "\r";
                  case "b", "f" -> " ";
                  default -> found.group(2);
                }));
  }
}
