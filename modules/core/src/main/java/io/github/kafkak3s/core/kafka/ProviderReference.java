package io.github.kafkak3s.core.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A config provider reference, <code>${provider:path:key}</code> or <code>${provider:key}</code>
 * (KIP-297), parsed like Kafka's {@code ConfigTransformer}.
 *
 * @param provider the provider name
 * @param path the path; empty if the reference has none
 * @param key the key to look up
 */
public record ProviderReference(String provider, String path, String key) {
  private static final Pattern REFERENCE_PATTERN =
      Pattern.compile("\\$\\{([^}:]*):(?:([^}:]*):)?([^}]*)\\}");

  /** Returns all references in a value, in order. */
  public static List<ProviderReference> findAll(String value) {
    List<ProviderReference> references = new ArrayList<>();
    Matcher matcher = REFERENCE_PATTERN.matcher(containsReference(value) ? value : "");
    while (matcher.find()) {
      String path = matcher.group(2);
      references.add(
          new ProviderReference(matcher.group(1), path == null ? "" : path, matcher.group(3)));
    }
    return List.copyOf(references);
  }

  /**
   * Returns whether a value contains a reference: a colon between <code>${</code> and the next
   * closing brace.
   */
  public static boolean containsReference(String value) {
    int start = value.indexOf("${");
    while (start >= 0) {
      int colon = value.indexOf(':', start);
      int end = value.indexOf('}', start);
      if (colon >= 0 && colon < end) {
        return true;
      }
      start = value.indexOf("${", start + 1);
    }
    return false;
  }
}
