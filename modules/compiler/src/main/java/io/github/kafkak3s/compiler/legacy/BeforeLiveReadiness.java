package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.Labels;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import java.util.List;

/**
 * Undoes defaults version 9. In earlier versions, the required anti-affinity of one pool also
 * excludes the pods of pools with {@code spread: preferred} or {@code none}, and the readiness
 * probe accepts a status of any age. {@link Probes#runsReadinessAgent} decides which pods have that
 * probe. With it, Kubernetes waits only 10 s between restarts.
 */
record BeforeLiveReadiness(Cluster cluster) implements Downgrade {

  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    set.getSpec().getTemplate().getMetadata().getLabels().remove(Labels.SPREAD_LABEL);
    removeSpreadExemption(set);
    Probe readiness = Downgrade.kafkaContainer(set).getReadinessProbe();
    if (readiness.getExec() != null) {
      readiness.getExec().setCommand(InSyncProbe.command(Probes.READINESS_FILE));
      readiness.setFailureThreshold(3);
      if (!cluster.isScaledUp() && !cluster.hasRestarter()) {
        set.getSpec().setMinReadySeconds(10);
      }
    }
  }

  static void removeSpreadExemption(StatefulSet set) {
    Affinity affinity = Downgrade.podSpecOf(set).getAffinity();
    if (affinity != null && affinity.getPodAntiAffinity() != null) {
      affinity
          .getPodAntiAffinity()
          .getRequiredDuringSchedulingIgnoredDuringExecution()
          .forEach(term -> term.getLabelSelector().setMatchExpressions(List.of()));
    }
  }
}
