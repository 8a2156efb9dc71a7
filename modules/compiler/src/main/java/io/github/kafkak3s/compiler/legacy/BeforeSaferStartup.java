package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.FormatScript;
import io.github.kafkak3s.compiler.render.Labels;
import java.util.List;
import java.util.Map;

/**
 * Undoes defaults version 3. In earlier versions, the format script ignores data from other Kafka
 * installations, the startup probe waits 15 minutes regardless of disk size, a failed pod's status
 * does not include its log, and the Namespace has the cluster's labels and always enforces Pod
 * Security.
 */
record BeforeSaferStartup(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Downgrade.formatContainer(set).setTerminationMessagePolicy(null);
    Container kafka = Downgrade.kafkaContainer(set);
    kafka.setTerminationMessagePolicy(null);
    Probe startup = kafka.getStartupProbe();
    startup.setFailureThreshold(15 * 60 / startup.getPeriodSeconds());
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    String template = Downgrade.readResource("format-first.sh");
    map.getData()
        .put(FormatScript.SCRIPT_KEY, FormatScript.fillPlaceholders(template, cluster, pool));
  }

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (object instanceof Namespace) {
      Map<String, String> labels = Labels.commonLabels(cluster);
      for (String mode : List.of("enforce", "audit", "warn")) {
        labels.put("pod-security.kubernetes.io/" + mode, "restricted");
      }
      object.getMetadata().setLabels(Labels.withUserEntries(labels, cluster.labels()));
    }
  }
}
