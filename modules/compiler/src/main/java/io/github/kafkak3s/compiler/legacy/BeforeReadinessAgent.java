package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.FormatScript;
import io.github.kafkak3s.compiler.render.InSyncScriptRenderer;
import io.github.kafkak3s.compiler.render.Probes;
import java.util.Map;

/**
 * Undoes defaults version 6. In the previous version, the readiness probe runs a Kafka command-line
 * tool instead of reading the status file of the Java agent. If the pod has too little memory for
 * the tool, the probe only checks the port.
 */
record BeforeReadinessAgent(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Container kafka = Downgrade.kafkaContainer(set);
    String agent = Probes.readinessAgentJvmOption();
    kafka.getCommand().remove("KAFKA_OPTS=" + agent);
    kafka.getCommand().replaceAll(argument -> argument.replace(agent + " ", ""));
    if (ReadinessScript.isUsedBy(cluster, pool)) {
      kafka.setReadinessProbe(InSyncScriptRenderer.renderProbe());
    } else {
      new BeforeInSyncReadiness(cluster).downgradeStatefulSet(set, pool);
    }
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    if (!FormatScript.runsFormatGuard(cluster, pool)) {
      map.setBinaryData(Map.of());
    }
  }
}
