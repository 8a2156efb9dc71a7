package io.github.kafkak3s.lint;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Detects placeholder values, such as {@code changeme}, in credentials and host names. */
public final class Placeholder {
  private static final Set<String> PLACEHOLDER_VALUES = Set.of("""
      changeme changeit changethis replaceme replacethis password passw0rd passwd mypassword secret \
      mysecret placeholder example dummy todo tbd fixme \
      """.split(" "));
  private static final List<String> PREFIXES =
      List.of("your-", "your_", "your ", "insert-", "insert_", "replace-with-", "replace_with_");

  private Placeholder() {}

  public static boolean isPlaceholder(String text) {
    String word = text.strip().toLowerCase(Locale.ROOT);
    if (word.length() > 2 && word.startsWith("<") && word.endsWith(">")) {
      return true;
    }
    if (PREFIXES.stream().anyMatch(word::startsWith)) {
      return true;
    }
    String letters = word.replace("-", "").replace("_", "").replace("!", "");
    return PLACEHOLDER_VALUES.contains(letters)
        || letters.length() >= 3 && letters.chars().allMatch(c -> c == 'x');
  }
}
