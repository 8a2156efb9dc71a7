package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.Optional;

/**
 * Identifies one pod of a workload and provides its name, host name and downward API fields.
 *
 * @param index the zero-based index of the pod, or {@link #SAMPLE_POD_INDEX}
 */
public record PodIdentity(Workload workload, int index) {
  /** The index of a made-up pod whose name ends in a sample random suffix. */
  public static final int SAMPLE_POD_INDEX = -1;

  /**
   * The sample value for the random suffix of a generated pod name. It contains letters, because
   * only about one real suffix in a thousand consists of digits alone.
   */
  public static final String SAMPLE_RANDOM_SUFFIX = "x7k2q";

  static final String INDEX_LABEL = "apps.kubernetes.io/pod-index";
  static final String NAME_LABEL = "statefulset.kubernetes.io/pod-name";
  private static final int LOW_ORDINAL_POD_COUNT = 16;

  /**
   * Returns whether a file such as {@code kafka-57.properties} belongs to another pod with a high
   * ordinal, so that it can be skipped. Returns false for the files of the first few pods, because
   * a script may hard-code one of those file names by mistake.
   */
  public boolean belongsToOtherHighOrdinalPod(String file) {
    if (workload.replicas() <= LOW_ORDINAL_POD_COUNT) {
      return false;
    }
    int dot = file.indexOf('.', workload.object().name().length());
    int end = dot < 0 ? file.length() : dot;
    String ordinal = file.substring(file.lastIndexOf('-', end) + 1, end);
    int other = Digits.parseOrMinusOne(ordinal, 9) - workload.firstOrdinal();
    return other != index
        && other >= LOW_ORDINAL_POD_COUNT
        && other < workload.replicas()
        && file.startsWith(workload.podName(other));
  }

  /** Returns the namespace in the manifest, or an empty string if unspecified. */
  public String namespace() {
    return workload.object().namespace();
  }

  /** Returns the pod name, or empty if Kubernetes generates it. */
  Optional<String> name() {
    String end =
        (workload.object().hasKind("Deployment") ? "-5d8c7b9f64-" : "-") + SAMPLE_RANDOM_SUFFIX;
    return workload.object().hasKind("StatefulSet") || workload.object().hasKind("Pod")
        ? Optional.of(workload.podName(index))
        : index == SAMPLE_POD_INDEX
            ? Optional.of(workload.object().name() + end)
            : Optional.empty();
  }

  /**
   * Returns the pod's host name, which is the pod name unless {@code hostname} overrides it.
   * Returns empty if the pod uses {@code hostNetwork}.
   */
  public Optional<String> hostName() {
    if (workload.isOnHostNetwork()) {
      return Optional.empty();
    }
    String written = workload.podSpec().textAt("hostname");
    return written.isEmpty() || workload.object().hasKind("StatefulSet")
        ? name()
        : Optional.of(written);
  }

  /** Returns the value of a downward API field, if it can be derived from the manifests. */
  public Optional<String> downwardApiValue(String path) {
    return switch (path) {
      case "metadata.name" -> name();
      case "metadata.namespace" ->
        namespace().isEmpty() ? Optional.empty() : Optional.of(namespace());
      case "spec.serviceAccountName" -> {
        String account = workload.podSpec().textAt("serviceAccountName");
        yield Optional.of(account.isEmpty() ? "default" : account);
      }
      default ->
        extractBracketedKey(path, "metadata.labels")
            .map(this::label)
            .orElseGet(
                () -> extractBracketedKey(path, "metadata.annotations").flatMap(this::annotation));
    };
  }

  /**
   * Returns the downward API field that was probably meant, if the given field is an always empty
   * variant of a StatefulSet pod's index or name.
   */
  public Optional<String> findIntendedField(String path) {
    if (!workload.object().hasKind("StatefulSet")
        || !downwardApiValue(path).equals(Optional.of(""))) {
      return Optional.empty();
    }
    return Optional.of(
        path.endsWith("name']") ? "metadata.name" : "metadata.labels['" + INDEX_LABEL + "']");
  }

  private Optional<String> label(String key) {
    if (workload.object().hasKind("StatefulSet")) {
      if (key.equals(INDEX_LABEL)) {
        return Optional.of(Integer.toString(workload.firstOrdinal() + index));
      }
      if (key.equals(NAME_LABEL)) {
        return name();
      }
    }
    // Kubernetes sets no labels with these reserved prefixes other than the two handled above, so
    // such a label is known to be empty unless the pod template sets it.
    boolean isOfKubernetes =
        key.startsWith("apps.kubernetes.io/") || key.startsWith("statefulset.kubernetes.io/");
    String written = workload.podLabels().getOrDefault(key, "");
    return isOfKubernetes && written.isEmpty() ? Optional.of("") : nonEmptyText(written);
  }

  /**
   * Returns a pod annotation. The pod index and name are labels, so reading them as annotations
   * yields an empty string.
   */
  private Optional<String> annotation(String key) {
    Optional<String> written =
        nonEmptyText(workload.template().textAt("metadata", "annotations", key));
    boolean isLabel = key.equals(INDEX_LABEL) || key.equals(NAME_LABEL);
    return written.isEmpty() && isLabel ? Optional.of("") : written;
  }

  private static Optional<String> nonEmptyText(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /** Extracts the key from a path such as {@code metadata.labels['key']}. */
  private static Optional<String> extractBracketedKey(String path, String map) {
    boolean fits = path.startsWith(map + "['") && path.endsWith("']");
    return fits
        ? Optional.of(path.substring(map.length() + 2, path.length() - 2))
        : Optional.empty();
  }
}
