package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.NearestName;
import java.util.List;
import java.util.Optional;

/** Detects typos in the standard topology labels of Kubernetes nodes ("Well-Known Labels"). */
public final class NodeLabels {
  private static final List<String> TOPOLOGY = List.of(
      "kubernetes.io/hostname", "topology.kubernetes.io/zone", "topology.kubernetes.io/region");

  private NodeLabels() {}

  /**
   * Returns the topology label that differs from the key by one edit. Any other key may be a custom
   * label.
   */
  public static Optional<String> correctionFor(String key) {
    for (String label : TOPOLOGY) {
      if (NearestName.differsByOneEdit(key, label)) {
        return Optional.of(label);
      }
    }
    return Optional.empty();
  }
}
