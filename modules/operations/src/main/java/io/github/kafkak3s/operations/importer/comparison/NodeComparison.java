package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.NodeFacts;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.VolumeFacts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the Kafka version, the number of Kafka nodes, and their storage, resources and
 * placement.
 */
final class NodeComparison {
  private static final List<String> POOLS = List.of("spec", "nodePools");

  private final List<Difference> differences = new ArrayList<>();

  private NodeComparison() {}

  static List<Difference> compare(ClusterFacts before, ClusterFacts after) {
    NodeComparison comparison = new NodeComparison();
    if (!before.version().equals(after.version())) {
      comparison.differences.add(new Difference(
          Harm.OTHER,
          List.of("spec", "version"),
          Difference.describeChange(
              "The Kafka version",
              before.version().orElse("unknown"),
              after.version().orElse("unknown"))));
    }
    if (before.brokers().isEmpty()) {
      comparison.differences.add(new Difference(
          Harm.NOT_COMPARED,
          POOLS,
          "The manifests define no broker, so settings and storage were not compared"));
      return comparison.differences;
    }
    comparison.addIfChanged(
        Harm.OTHER,
        "The number of brokers",
        before.brokers().size(),
        after.brokers().size());
    comparison.addIfChanged(
        Harm.OTHER,
        "The number of known KRaft controllers",
        hasUnknownRoles(before) ? Settings.UNKNOWN : countControllers(before),
        countControllers(after));
    comparison.addIfQuorumIsEven(countControllers(after));
    comparison.compareNodes("brokers", before.brokers(), after.brokers());
    comparison.compareNodes(
        "controllers", before.dedicatedControllers(), after.dedicatedControllers());
    return comparison.differences;
  }

  private void addIfQuorumIsEven(long controllers) {
    if (controllers % 2 == 0) {
      differences.add(new Difference(
          Harm.KEPT_RISK,
          POOLS,
          "The quorum has %s controllers, which tolerate no more failures than %s (KK2106)"
              .formatted(controllers, controllers - 1)));
    }
  }

  private static boolean hasUnknownRoles(ClusterFacts cluster) {
    return countControllers(cluster) == 0
        && cluster.nodes().stream()
            .anyMatch(
                node -> node.settings().effectiveValue("process.roles").equals(Settings.UNKNOWN));
  }

  private static long countControllers(ClusterFacts cluster) {
    return cluster.nodes().stream().filter(NodeFacts::isController).count();
  }

  private void compareNodes(String role, List<NodeFacts> before, List<NodeFacts> after) {
    if (before.isEmpty() || after.isEmpty()) {
      return;
    }
    compareStorage(role, before, after);
    compareAmounts("The CPU request of the " + role, before, after, PodFacts::cpuRequest);
    compareAmounts("The memory request of the " + role, before, after, PodFacts::memoryRequest);
    compareAmounts("The memory limit of the " + role, before, after, PodFacts::memoryLimit);
    compareAmounts("The heap size of the " + role, before, after, PodFacts::heap);
    if (after.size() > 1 && areSeparated(after) && !areSeparated(before)) {
      differences.add(new Difference(
          Harm.OTHER,
          POOLS,
          "The %s now need %s Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred"
              .formatted(role, after.size())));
    }
  }

  private static boolean areSeparated(List<NodeFacts> nodes) {
    return nodes.stream().allMatch(node -> node.pod().isSeparated());
  }

  private void compareAmounts(
      String name,
      List<NodeFacts> before,
      List<NodeFacts> after,
      Function<PodFacts, Optional<Quantity>> amount) {
    addIfChanged(Harm.OTHER, name, describeAmounts(before, amount), describeAmounts(after, amount));
  }

  private static String describeAmounts(
      List<NodeFacts> nodes, Function<PodFacts, Optional<Quantity>> size) {
    return alternatives(nodes.stream()
        .map(node -> size.apply(node.pod()).map(Quantity::toCanonicalForm).orElse("not set")));
  }

  private void compareStorage(String role, List<NodeFacts> before, List<NodeFacts> after) {
    boolean isSmaller = capacity(after).compareTo(capacity(before)) < 0;
    addIfChanged(
        isSmaller ? Harm.DATA_LOSS : Harm.OTHER,
        "The storage of the " + role,
        alternatives(before.stream().map(NodeComparison::describeSizes)),
        alternatives(after.stream().map(NodeComparison::describeSizes)));
    addIfChanged(
        Harm.OTHER,
        "The StorageClass of the " + role,
        describeClasses(before),
        describeClasses(after));
  }

  private void addIfChanged(Harm harm, String name, Object before, Object after) {
    if (!before.equals(after)) {
      differences.add(new Difference(harm, POOLS, Difference.describeChange(name, before, after)));
    }
  }

  private static BigDecimal capacity(List<NodeFacts> nodes) {
    return volumesOf(nodes)
        .flatMap(volume -> volume.size().stream())
        .map(Quantity::amount)
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static String describeSizes(NodeFacts node) {
    if (node.volumes().isEmpty()) {
      return "ephemeral or unknown";
    }
    return node.volumes().stream()
        .map(volume -> volume.size().map(Quantity::toCanonicalForm).orElse("of unknown size"))
        .collect(Collectors.joining(" + "));
  }

  private static String describeClasses(List<NodeFacts> nodes) {
    if (volumesOf(nodes).findAny().isEmpty()) {
      return "not in use or unknown";
    }
    return alternatives(volumesOf(nodes)
        .map(volume -> volume.storageClass().orElse("the default class"))
        .map(name -> name.isEmpty() ? "none" : name));
  }

  private static Stream<VolumeFacts> volumesOf(List<NodeFacts> nodes) {
    return nodes.stream().flatMap(node -> node.volumes().stream());
  }

  private static String alternatives(Stream<String> values) {
    return values.distinct().sorted().collect(Collectors.joining(" or "));
  }
}
