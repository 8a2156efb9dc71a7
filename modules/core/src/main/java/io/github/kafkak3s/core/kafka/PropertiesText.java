package io.github.kafkak3s.core.kafka;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * A Java properties file as Kafka reads it. Kafka loads it with {@code java.util.Properties} as ISO
 * 8859-1, so each byte of a non-ASCII letter becomes a separate character.
 *
 * @param entries the entries in file order, including duplicates, up to any malformed escape (for
 *     which Kafka rejects the whole file)
 */
public record PropertiesText(List<Entry> entries) {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  public PropertiesText {
    entries = List.copyOf(entries);
  }

  /**
   * A property with its line number.
   *
   * @param key the unescaped key
   * @param value the unescaped value; may be empty
   * @param line the 1-based line of the key
   */
  public record Entry(String key, String value, int line) {}

  /** Records the entries that {@code Properties} loads, in order and with line numbers. */
  private static final class Recorder extends Properties {
    private static final long serialVersionUID = 1;

    private final transient List<PropertiesText.Entry> entries = new ArrayList<>();
    private final transient List<Integer> lines;

    Recorder(List<Integer> lines) {
      this.lines = lines;
    }

    @Override
    public synchronized Object put(Object key, Object value) {
      int line = lines.get(Math.min(entries.size(), lines.size() - 1));
      entries.add(new PropertiesText.Entry((String) key, (String) value, line));
      return null;
    }
  }

  /** Parses the text as Kafka would parse its UTF-8 bytes. */
  public static PropertiesText parse(String text) {
    String bytes = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    Recorder recorder = new Recorder(entryLineNumbers(bytes));
    try {
      recorder.load(new StringReader(bytes));
    } catch (IllegalArgumentException e) {
      // The text has a malformed escape sequence. Keep the entries that were read before it.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new PropertiesText(recorder.entries);
  }

  /**
   * Returns the lines on which entries start, skipping empty lines, comments and continuations. The
   * result is never empty.
   */
  private static List<Integer> entryLineNumbers(String text) {
    List<Integer> lines = new ArrayList<>();
    boolean isContinued = false;
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      String content = line.strip();
      if (isContinued || !content.isEmpty() && "#!".indexOf(content.charAt(0)) < 0) {
        if (!isContinued) {
          lines.add(number);
        }
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
          end--;
        }
        isContinued = (line.length() - end) % 2 == 1;
      }
    }
    return lines.isEmpty() ? List.of(1) : lines;
  }

  /** Returns the values by key in file order. For duplicate keys, the last value wins. */
  public Map<String, String> toMap() {
    Map<String, String> map = new LinkedHashMap<>();
    entries.forEach(entry -> map.put(entry.key(), entry.value()));
    return map;
  }

  /**
   * Serializes properties so that they parse back unchanged: one ASCII {@code key=value} per line,
   * without trailing whitespace.
   */
  public static String serialize(Map<String, String> options) {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> option : options.entrySet()) {
      appendEscaped(text, option.getKey(), true);
      text.append('=');
      appendEscaped(text, option.getValue(), false);
      text.append('\n');
    }
    return text.toString();
  }

  private static void appendEscaped(StringBuilder text, String part, boolean isKey) {
    for (int i = 0; i < part.length(); i++) {
      char c = part.charAt(i);
      boolean isEdge = i == 0 || i == part.length() - 1;
      switch (c) {
        case '\\' -> text.append("\\\\");
        case '\t' -> text.append("\\t");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\f' -> text.append("\\f");
        case ' ' -> text.append(isKey || isEdge ? "\\u0020" : " ");
        case '=', ':', '#', '!' -> text.append(isKey ? "\\" : "").append(c);
        default -> {
          if (c > ' ' && c <= '~') {
            text.append(c);
          } else {
            text.append("\\u").append(HEX.toHexDigits(c));
          }
        }
      }
    }
  }
}
