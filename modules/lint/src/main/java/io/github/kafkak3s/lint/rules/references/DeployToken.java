package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects tokens that a deploy script probably replaces before the manifests are applied, such as
 * {@code __HOST__}. Unlike {@code ${HOST}}, no common tool replaces them, so an invalid value with
 * a token is still reported, as a warning.
 */
final class DeployToken {
  private static final Pattern TOKEN = Pattern.compile(
      "(__|%%?|@@?|##)[A-Za-z][\\w.-]{0,60}?\\1|<[A-Za-z][\\w .-]{0,60}>|\\{\\{[^{}]{1,60}}}"
          + "|#?\\{[A-Za-z][\\w.]{0,60}}#?|\\$[A-Z_][A-Z0-9_]{1,60}"
          + "|[A-Z0-9_]{0,60}(?:PLACEHOLDER|REPLACE|CHANGE_?ME|YOUR_)[A-Z0-9_]{0,60}");

  private DeployToken() {}

  static Optional<String> findIn(YamlNode value) {
    Matcher token = TOKEN.matcher(value.textAt());
    return token.find() ? Optional.of(token.group()) : Optional.empty();
  }

  /** Reduces the finding about an invalid value to a warning if the value contains a token. */
  static void adjustFinding(YamlNode value, Reporter.FindingBuilder finding) {
    findIn(value)
        .ifPresent(
            token -> finding
                .markLatent()
                .consequence("the API server rejects the object, unless a script replaces %s first"
                    .formatted(token))
                .help(
                    "replace the placeholder with a real value, or run the lint goal on the files that your deploy script writes"));
  }
}
