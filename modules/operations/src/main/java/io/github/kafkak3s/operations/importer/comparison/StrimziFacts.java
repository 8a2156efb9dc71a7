package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziListener;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;
import io.github.kafkak3s.manifests.strimzi.StrimziTopic;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.ListenerFacts;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.NodeFacts;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.VolumeFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the facts of a Strimzi cluster from the model that {@code lint} checks. */
public final class StrimziFacts {

  private StrimziFacts() {}

  public static ClusterFacts of(StrimziModel model, AccessFacts access) {
    StrimziCluster cluster = model.resources();
    Settings settings = Settings.of(model.config());
    List<NodeFacts> nodes = new ArrayList<>();
    for (StrimziPool pool : model.pools()) {
      NodeFacts node = new NodeFacts(
          pool.roles().contains(Role.BROKER),
          pool.roles().contains(Role.CONTROLLER),
          settings,
          pool.volumes().stream()
              .filter(StrimziPool.Volume::isPersistent)
              .map(StrimziFacts::readVolume)
              .toList(),
          PodFacts.of(model, pool));
      nodes.addAll(Collections.nCopies(pool.replicas().orElseThrow(), node));
    }
    return new ClusterFacts(
        cluster.version(),
        nodes,
        readListeners(cluster),
        Map.of(),
        ClusterFacts.topicsByName(
            cluster.appliedTopics().stream().map(StrimziTopic::toDeclaredTopic).toList()),
        access);
  }

  private static VolumeFacts readVolume(StrimziPool.Volume volume) {
    return new VolumeFacts(
        Quantity.parse(volume.node().textAt("size")),
        Optional.of(volume.node().textAt("class")).filter(name -> !name.isEmpty()));
  }

  public static List<ListenerFacts> readListeners(StrimziCluster cluster) {
    return cluster.spec().itemsAt("listeners").stream()
        .map(StrimziFacts::readListener)
        .toList();
  }

  /** Reads an entry of {@code spec.kafka.listeners}. The port is -1 if it is not a number. */
  public static ListenerFacts readListener(YamlNode listener) {
    StrimziListener read = new StrimziListener(listener);
    List<String> mechanisms = switch (read.authentication()) {
      case "scram-sha-512" -> List.of("SCRAM-SHA-512");
      case "oauth" -> List.of("OAUTHBEARER");
      default -> List.of();
    };
    return new ListenerFacts(
        read.name(),
        Digits.parseOrMinusOne(listener.textAt("port"), 5),
        read.protocol(),
        mechanisms,
        read.requiresClientCertificate(),
        read.isExternal(),
        false);
  }
}
