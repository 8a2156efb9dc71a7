package io.github.kafkak3s.core.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Splits comma-separated lists like Kafka's {@code ConfigDef}. Kafka's regular expression
 * ({@code COMMA_WITH_WHITESPACE}) is not used, because it takes quadratic time on a long run of
 * spaces.
 */
public final class CommaList {
  private CommaList() {}

  /** Splits a list, keeping empty entries. */
  public static List<String> split(String text) {
    List<String> entries = new ArrayList<>();
    int from = 0;
    for (int comma = text.indexOf(','); comma >= 0; comma = text.indexOf(',', from)) {
      int end = comma;
      while (end > from && isSpace(text.charAt(end - 1))) {
        end--;
      }
      entries.add(text.substring(from, end));
      from = comma + 1;
      while (from < text.length() && isSpace(text.charAt(from))) {
        from++;
      }
    }
    entries.add(text.substring(from));
    return entries;
  }

  /** Parses each entry of a list property; empty if any entry is invalid. */
  static <T> Optional<List<T>> parse(String option, Function<String, Optional<T>> parser) {
    List<T> parsed = new ArrayList<>();
    String text = option.trim();
    for (String entry : text.isEmpty() ? List.<String>of() : split(text)) {
      Optional<T> one = parser.apply(entry);
      if (one.isEmpty()) {
        return Optional.empty();
      }
      parsed.add(one.get());
    }
    return Optional.of(List.copyOf(parsed));
  }

  /** Returns whether a character matches {@code \s} in a regular expression. */
  private static boolean isSpace(char c) {
    return c == ' ' || c >= '\t' && c <= '\r';
  }
}
