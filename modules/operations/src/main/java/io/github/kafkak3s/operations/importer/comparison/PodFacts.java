package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.kafka.HeapSize;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The resources and the placement of a Kafka node's pod.
 *
 * @param heap the maximum heap size; empty if it is the image's default or is unknown
 * @param isSeparated whether anti-affinity keeps the pod apart from all pods with the same role
 */
public record PodFacts(
    Optional<Quantity> cpuRequest,
    Optional<Quantity> memoryRequest,
    Optional<Quantity> memoryLimit,
    Optional<Quantity> heap,
    boolean isSeparated) {
  static PodFacts of(KafkaCluster cluster, KafkaNode node) {
    Stream<Map<String, String>> peers = cluster.nodes().stream()
        .filter(other ->
            other.index() == 0 && other.isDedicatedController() == node.isDedicatedController())
        .map(other -> other.workload().podLabels());
    return new PodFacts(
        readRequest(node.container().node(), "cpu"),
        readRequest(node.container().node(), "memory"),
        readMemoryLimit(node.container().node()),
        node.environment().knownValue(HeapSize.VARIABLE).flatMap(PodFacts::parseHeap),
        avoidsAll(node.workload().podSpec(), peers));
  }

  static PodFacts of(StrimziModel model, StrimziPool pool) {
    StrimziCluster cluster = model.resources();
    Stream<Map<String, String>> peers = model.pools().stream()
        .filter(other -> other.roles().contains(Role.BROKER) == pool.roles().contains(Role.BROKER))
        .map(other -> Map.of(
            "strimzi.io/cluster", cluster.kafka().name(),
            "strimzi.io/name", cluster.kafka().name() + "-kafka",
            "strimzi.io/pool-name", other.object().name()));
    // A pool inherits each of these fields from the Kafka resource, unless it has its own.
    Function<String, YamlNode> ownerOf =
        field -> pool.spec().at(field) == null ? cluster.spec() : pool.spec();
    YamlNode podSpec = ownerOf.apply("template").at("template", "pod");
    return new PodFacts(
        readRequest(ownerOf.apply("resources"), "cpu"),
        readRequest(ownerOf.apply("resources"), "memory"),
        readMemoryLimit(ownerOf.apply("resources")),
        parseHeap("-Xmx" + ownerOf.apply("jvmOptions").textAt("jvmOptions", "-Xmx")),
        podSpec != null && avoidsAll(podSpec, peers));
  }

  /** Returns a resource request, which defaults to the limit, as in Kubernetes. */
  private static Optional<Quantity> readRequest(YamlNode owner, String resource) {
    return Quantity.parse(owner.textAt("resources", "requests", resource))
        .or(() -> Quantity.parse(owner.textAt("resources", "limits", resource)));
  }

  private static Optional<Quantity> readMemoryLimit(YamlNode owner) {
    return Quantity.parse(owner.textAt("resources", "limits", "memory"));
  }

  private static Optional<Quantity> parseHeap(String jvmOptions) {
    return HeapSize.explicitMaxMebibytes(jvmOptions).stream()
        .boxed()
        .findFirst()
        .flatMap(size -> Quantity.parse(size + "Mi"));
  }

  private static boolean avoidsAll(YamlNode podSpec, Stream<Map<String, String>> labelsOfPods) {
    List<Selector> selectors = podSpec
        .itemsAt("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
        .stream()
        .filter(term -> PodPlacement.intendedTopologyKey(term).isEmpty())
        .map(term -> Selector.of(term.at("labelSelector")))
        .toList();
    return labelsOfPods.allMatch(
        labels -> selectors.stream().anyMatch(selector -> selector.matches(labels)));
  }
}
