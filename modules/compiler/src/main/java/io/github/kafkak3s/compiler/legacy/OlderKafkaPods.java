package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.PodTemplateRenderer;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.kafka.TokenValidation;
import io.github.kafkak3s.manifests.nodes.PeerHostsFile;
import java.util.List;

/** Removes what defaults versions 10 to 16 added to the Kafka pods and their NetworkPolicy. */
record OlderKafkaPods(Cluster cluster, OutputVersions versions) implements Downgrade {
  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Container kafka = Downgrade.kafkaContainer(set);
    // Before version 16, no shell command checks the free space before Kafka's start script.
    List<String> command = kafka.getCommand();
    command.subList(command.indexOf("/bin/bash"), command.size() - 1).clear();
    if (versions.predates(Feature.AGENT_DIGEST)) {
      set.getSpec()
          .getTemplate()
          .getMetadata()
          .getAnnotations()
          .remove(PodTemplateRenderer.AGENT_DIGEST_ANNOTATION);
    }
    if (versions.predates(Feature.START_PROGRESS)) {
      kafka.setStartupProbe(Probes.portStartupProbe(cluster, pool));
    }
    if (versions.predates(Feature.PEER_ADDRESSES)) {
      List<String> format = Downgrade.formatContainer(set).getCommand();
      format.subList(format.indexOf("-c"), format.size() - 1).clear();
      kafka
          .getVolumeMounts()
          .removeIf(mount -> mount.getMountPath().equals(PeerHostsFile.MOUNT_PATH));
    }
    if (versions.predates(Feature.JVM_RECOVERY)) {
      kafka.setLivenessProbe(Probes.portLivenessProbe(cluster, pool));
    }
    if (versions.predates(Feature.RESERVED_TOKEN_NAMES)) {
      kafka.getArgs().removeIf(argument -> argument.endsWith(TokenValidation.HANDLER_CLASS));
    }
  }

  /** In version 10, the agents have a port, but do not query each other. */
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (versions.predates(Feature.DISK_WATCHDOG)
        && versions.has(Feature.USAGE_METRICS)
        && object instanceof NetworkPolicy policy
        && policy.getMetadata().getName().equals(cluster.name())) {
      List<NetworkPolicyPort> ports = policy.getSpec().getIngress().get(0).getPorts();
      ports.remove(ports.size() - 1);
    }
  }
}
