package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.Labels;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.core.kafka.Role;
import java.util.Map;
import java.util.Optional;

/**
 * Undoes defaults version 5. In earlier versions, a broker is ready as soon as its port is open,
 * and bootstrap Services route only to ready brokers.
 */
record BeforeInSyncReadiness(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Downgrade.kafkaContainer(set).setReadinessProbe(Probes.portReadinessProbe(cluster, pool));
    set.getSpec().setMinReadySeconds(30);
  }

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    Map<String, String> allBrokers = Labels.kafkaNodeMatchLabels(cluster, Optional.of(Role.BROKER));
    if (object instanceof Service service && allBrokers.equals(service.getSpec().getSelector())) {
      service.getSpec().setPublishNotReadyAddresses(null);
    }
  }
}
