package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;

/**
 * Undoes defaults version 6. In the previous version, the readiness probe runs a Kafka command-line
 * tool instead of reading the status file of the Java agent. If the pod has too little memory for
 * the tool, the probe only checks the port.
 */
record BeforeReadinessAgent(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Container kafka = Downgrade.kafkaContainer(set);
    BeforeLiveReadiness.removeJavaAgent(kafka);

    if (ReadinessScript.isUsedBy(cluster, pool)) {
      kafka.setReadinessProbe(ReadinessScript.renderProbe());
    } else {
      new BeforeInSyncReadiness(cluster).downgradeStatefulSet(set, pool);
    }
  }
}
