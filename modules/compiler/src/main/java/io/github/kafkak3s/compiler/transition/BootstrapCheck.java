package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import java.util.Set;

/** Reports new clusters that could never form a quorum. */
public final class BootstrapCheck {
  private BootstrapCheck() {}

  /**
   * Checks a cluster that is not deployed yet.
   *
   * @param directory the display name of the cluster's bundle
   */
  public static void checkNewCluster(
      KafkaSpec spec, String directory, Set<String> accepted, Findings findings) {
    Located<Boolean> bootstrap = spec.get(KafkaSpec.BOOTSTRAP);
    if (!bootstrap.value()
        && spec.existingLogDir().isEmpty()
        && !accepted.contains(TransitionRules.NEW_CLUSTER_WITHOUT_BOOTSTRAP.id())) {
      findings.add(
          TransitionRules.NEW_CLUSTER_WITHOUT_BOOTSTRAP,
          bootstrap.location(),
          "%s is new, but bootstrap is false. Controllers with empty disks would wait forever for a running cluster. The brokers sync writes and limit the size of partitions only if spec.config sets that"
              .formatted(directory),
          "if the cluster is already running, keep bootstrap: false, which protects its records. For a new cluster, set bootstrap: true, delete %s, and generate again"
              .formatted(directory));
    }
  }
}
