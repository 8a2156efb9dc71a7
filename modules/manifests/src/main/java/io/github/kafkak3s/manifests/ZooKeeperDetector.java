package io.github.kafkak3s.manifests;

import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the ZooKeeper servers that Kafka nodes depend on. Kafka supports ZooKeeper only up to
 * release 3.9.
 */
public final class ZooKeeperDetector {
  private ZooKeeperDetector() {}

  /** Returns whether a container runs ZooKeeper, including when it uses a Kafka image to do so. */
  public static boolean runsZooKeeper(Container container) {
    return container.image().repository().endsWith("zookeeper")
        || container.commandLine().stream()
            .anyMatch(word -> word.text().contains("zookeeper-server-start"));
  }

  /** Returns the workloads that {@code zookeeper.connect} of the given Kafka nodes refers to. */
  public static List<Workload> findWorkloadsUsedBy(ManifestModel bundle, List<KafkaNode> nodes) {
    List<ResolvedHost> hosts = new ArrayList<>();
    for (KafkaNode node : nodes) {
      for (String server : node.declaredConfig().listValue("zookeeper.connect").orElse(List.of())) {
        hosts.add(bundle.dns().resolve(server.replaceFirst("[:/].*", ""), node.workload()));
      }
    }
    return bundle.workloads().stream()
        .filter(workload -> hosts.stream().anyMatch(host -> host.refersTo(workload)))
        .toList();
  }
}
