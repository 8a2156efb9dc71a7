package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** The texts that a bundle's scripts search for and replace, such as {@code @@PASSWORD@@}. */
record ReplacedMarkers(Set<String> markers) {
  /**
   * Matches the search text of sed, awk, the shell's substitution and Bitnami's replace_in_file.
   */
  private static final Pattern SEARCH_TEXT = Pattern.compile(
      "(?:(?<![\\w/.-])s([/|#,:@!%~])|\\$\\{\\w++/?(/)|sub\\(([/\"])|replace_in_file \\S++ ([\"']))(.{1,200}?)(?:\\1|\\2|\\3|\\4)");

  private static final int SEARCH_TEXT_GROUP = 5;

  static ReplacedMarkers of(ManifestModel bundle) {
    Set<String> markers = new HashSet<>();
    for (String script : bundle.scripts()) {
      SEARCH_TEXT
          .matcher(script)
          .results()
          .forEach(match -> markers.add(match.group(SEARCH_TEXT_GROUP).replace("\\", "")));
    }
    return new ReplacedMarkers(markers);
  }

  /** Returns whether a script replaces a value before Kafka reads it. */
  static boolean isReplaced(String value, Reporter reporter) {
    return reporter
        .sharedAnalysis(ReplacedMarkers.class, ReplacedMarkers::of)
        .markers()
        .contains(value.strip());
  }
}
