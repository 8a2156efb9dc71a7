package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Infers the namespace for manifests that specify none and are applied with {@code kubectl -n}. All
 * pods then share one namespace, so a host such as
 * {@code kafka-0.kafka.<unknown>.svc.cluster.local} can be treated as known. Not thread-safe.
 */
public final class NamespaceInference {
  /**
   * The placeholder used if no host name contains a namespace. Real namespaces are never upper
   * case.
   */
  private static final String NAMESPACE_PLACEHOLDER = "NAMESPACE";

  private static final String SVC_SUFFIX = ".svc";
  private static final String UNKNOWN_NAMESPACE_SUFFIX = ".\0" + SVC_SUFFIX;

  private final Collection<String> texts;
  private String name;

  /**
   * Creates an instance that scans the files lazily.
   *
   * @param texts the content of the bundle's files
   */
  public NamespaceInference(Collection<String> texts) {
    this.texts = texts;
  }

  /**
   * Returns the namespace used in the bundle's host names, or empty unless there is exactly one.
   */
  public Optional<String> namespaceInHostNames() {
    return Optional.of(inferNamespace())
        .filter(found -> !found.isEmpty() && !found.equals(NAMESPACE_PLACEHOLDER));
  }

  /**
   * Returns the namespace that {@link #fillInNamespace} substitutes, or {@code default} if it
   * substitutes none.
   */
  public String assumedNamespace() {
    return inferNamespace().isEmpty() ? "default" : inferNamespace();
  }

  /** Substitutes the namespace for the unknown namespace part of each pod host name in a text. */
  public ShellText fillInNamespace(ShellText text) {
    String raw = text.raw();
    int at = raw.indexOf(UNKNOWN_NAMESPACE_SUFFIX);
    if (at < 0 || inferNamespace().isEmpty()) {
      return text;
    }
    StringBuilder named = new StringBuilder();
    int from = 0;
    for (; at >= 0; at = raw.indexOf(UNKNOWN_NAMESPACE_SUFFIX, at + 1)) {
      if (followsPodAndServiceLabels(raw, at)) {
        named.append(raw, from, at + 1).append(inferNamespace());
        from = at + 2;
      }
    }
    return from == 0 ? text : ShellText.ofRaw(named.append(raw.substring(from)).toString());
  }

  /**
   * Returns the namespace used in the bundle's host names. Returns {@link #NAMESPACE_PLACEHOLDER}
   * if no host name contains a namespace, and an empty string if they use several.
   */
  private String inferNamespace() {
    if (name == null) {
      Set<String> written = new HashSet<>();
      for (String text : texts) {
        for (int at = text.indexOf(SVC_SUFFIX); at >= 0; at = text.indexOf(SVC_SUFFIX, at + 1)) {
          int start = at;
          while (start > 0 && isDnsLabelCharacter(text.charAt(start - 1))) {
            start--;
          }
          if (start < at && start > 0 && text.charAt(start - 1) == '.') {
            written.add(text.substring(start, at));
          }
        }
      }
      name = written.isEmpty()
          ? NAMESPACE_PLACEHOLDER
          : written.size() == 1 ? written.iterator().next() : "";
    }
    return name;
  }

  /**
   * Returns whether the unknown part of a host name follows exactly two DNS labels, the pod and the
   * Service. After only one label, the unknown part could contain both the Service and the
   * namespace.
   */
  private static boolean followsPodAndServiceLabels(String raw, int end) {
    int points = 0;
    int at = end - 1;
    while (at >= 0 && (isDnsLabelCharacter(raw.charAt(at)) || raw.charAt(at) == '.')) {
      points += raw.charAt(at) == '.' ? 1 : 0;
      at--;
    }
    return points == 1 && (at < 0 || raw.charAt(at) != '\0');
  }

  private static boolean isDnsLabelCharacter(char c) {
    return c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-';
  }
}
