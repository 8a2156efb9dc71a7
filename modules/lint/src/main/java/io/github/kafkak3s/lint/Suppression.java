package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A parsed suppression, such as {@code KK3501,KK3504 until=2027-01-31 reason}.
 *
 * @param location the location of the suppression
 * @param rules the rule IDs or slugs, as written
 * @param until the last day on which the suppression applies, as unparsed text, or empty if it
 *     never expires
 * @param reason the user's justification, or an empty string
 */
record Suppression(
    SourceLocation location, List<String> rules, Optional<String> until, String reason) {
  private static final String UNTIL = "until=";

  /** Parses a suppression. Never fails, even on malformed text. */
  static Suppression parse(SourceLocation location, String text) {
    String[] words = text.strip().split("\\s+");
    List<String> rules = new ArrayList<>();
    int next = 0;
    boolean more = true;
    while (more && next < words.length) {
      Arrays.stream(words[next].split(",")).filter(name -> !name.isEmpty()).forEach(rules::add);
      more = words[next].endsWith(",");
      next++;
    }
    Optional<String> until = Optional.empty();
    if (next < words.length && words[next].startsWith(UNTIL)) {
      until = Optional.of(words[next].substring(UNTIL.length()));
      next++;
    }
    if (next < words.length && words[next].equals("--")) {
      next++;
    }
    String reason = String.join(" ", Arrays.asList(words).subList(next, words.length));
    return new Suppression(location, List.copyOf(rules), until, reason);
  }
}
