package io.github.kafkak3s.operations.denials;

import io.github.kafkak3s.core.kafka.DeniedRequest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A denial that a test provokes on purpose.
 *
 * @param resource the resource type, as in the {@code acls} of kafka.yaml
 * @param pattern the resource's name, or a prefix followed by {@code *}
 */
public record ExpectedDenial(String user, String resource, String pattern) {

  private static final Pattern SYNTAX =
      Pattern.compile("([^:\\s]+):(topic|group|transactional-id|cluster):([^*]+\\*?|\\*)");

  /** Parses {@code user:resource:pattern}. Returns empty if the text has another form. */
  public static Optional<ExpectedDenial> parse(String text) {
    Matcher parts = SYNTAX.matcher(text.strip());
    return parts.matches()
        ? Optional.of(new ExpectedDenial(parts.group(1), parts.group(2), parts.group(3)))
        : Optional.empty();
  }

  public boolean matches(DeniedRequest request) {
    boolean matchesName = pattern.endsWith("*")
        ? request.name().startsWith(pattern.substring(0, pattern.length() - 1))
        : request.name().equals(pattern);
    // A producer without any write access is rejected before it names its topic.
    return (matchesName || request.isAboutAnyTopic())
        && user.equals(request.user())
        && resource.equals(request.yamlResource());
  }
}
