package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.FormatScript;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.List;

/**
 * Undoes defaults version 16 for unmodified Kafka. In version 15, the format script does not guard
 * the empty disk of a broker, and only brokers that replicate have a {@link ReadinessScript}.
 */
record BeforeUnattendedKafka(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Downgrade.kafkaContainer(set)
        .setReadinessProbe(
            cluster.replicatesTo(pool)
                ? ReadinessScript.renderProbe()
                : Probes.portReadinessProbe(cluster, pool));
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    String repair = pool.has(Role.BROKER) ? Downgrade.readResource("time-indexes-15.sh") : "";
    List<String> directories = pool.storage().logDirectories(FormatScript.NODE_ID_EXPRESSION);
    String template = Downgrade.readResource("format-15.sh")
        .replace("@time-indexes@", repair)
        .replace("@log-dirs@", "\"" + String.join("\" \"", directories) + "\"");
    map.getData()
        .put(FormatScript.SCRIPT_KEY, FormatScript.fillPlaceholders(template, cluster, pool));
    map.getData().put(FormatScript.POLICY_KEY, FormatScript.renderPolicy(cluster));
    map.getData().remove(InSyncScript.FILE_NAME);
    if (cluster.replicatesTo(pool)) {
      map.getData().put(InSyncScript.FILE_NAME, ReadinessScript.renderScript(cluster));
    }
  }
}
