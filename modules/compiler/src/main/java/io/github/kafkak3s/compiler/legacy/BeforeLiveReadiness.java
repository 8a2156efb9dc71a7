package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.AgentProbes;
import io.github.kafkak3s.compiler.render.Labels;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import java.util.List;

/**
 * Undoes defaults version 9. In earlier versions, the required anti-affinity of one pool also
 * excludes the pods of pools with {@code spread: preferred} or {@code none}, and the readiness
 * probe accepts a status of any age. Only brokers that replicate have the agent and that probe.
 * With it, Kubernetes waits only 10 s between restarts.
 */
record BeforeLiveReadiness(Cluster cluster) implements Downgrade {

  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    set.getSpec().getTemplate().getMetadata().getLabels().remove(Labels.SPREAD_LABEL);
    removeSpreadExemption(set);
    Container kafka = Downgrade.kafkaContainer(set);
    if (!cluster.replicatesTo(pool)) {
      removeJavaAgent(kafka);
      kafka.setReadinessProbe(Probes.portReadinessProbe(cluster, pool));
    } else {
      Probe readiness = kafka.getReadinessProbe();
      readiness.getExec().setCommand(InSyncProbe.command(AgentProbes.READINESS_FILE));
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

  static void removeJavaAgent(Container kafka) {
    String agent = AgentProbes.javaAgentOption();
    kafka.getCommand().remove("KAFKA_OPTS=" + agent);
    kafka.getCommand().replaceAll(argument -> argument.replace(agent + " ", ""));
  }
}
