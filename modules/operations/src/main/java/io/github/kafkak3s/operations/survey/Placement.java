package io.github.kafkak3s.operations.survey;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The Kubernetes nodes of three brokers, and the settings of a node pool that fits them.
 *
 * @param hostnames the node of each pod, starting with pod 0
 * @param tolerations the taints of those nodes
 * @param nodeSelector the labels that keep the other pods off nodes that cannot run their images
 */
public record Placement(
    List<String> hostnames,
    BrokerSize size,
    List<Taint> tolerations,
    Map<String, String> nodeSelector) {
  private static final int BROKERS = 3;

  /** The CPU request, the memory and the volume size of a broker, as Kubernetes quantities. */
  public record BrokerSize(String cpu, String memory, String volume) {
    private static final long MAX_VOLUME_GIB = 50;

    /** The size for nodes that have room for it. */
    public static final BrokerSize STANDARD = new BrokerSize("1", "2Gi", MAX_VOLUME_GIB + "Gi");

    /** Leaves at least half of the smallest disk to images, logs and other pods. */
    private static BrokerSize fitting(List<SurveyedNode> nodes) {
      boolean hasCores = nodes.stream()
          .flatMap(node -> node.target().cpu().stream())
          .allMatch(cores -> cores.amount().compareTo(BigDecimal.valueOf(3)) >= 0);
      boolean hasMemory = nodes.stream().allMatch(node -> node.memoryForPodsMib() >= 4096);
      long volumeGib = nodes.stream()
          .flatMap(node -> node.target().disk().stream())
          .mapToLong(Quantity::mebibytes)
          .map(mib -> Math.max(1, mib / 1024 / 2))
          .reduce(MAX_VOLUME_GIB, Math::min);
      return new BrokerSize(
          hasCores ? STANDARD.cpu : "500m", hasMemory ? STANDARD.memory : "1Gi", volumeGib + "Gi");
    }
  }

  static Placement choose(List<SurveyedNode> nodes) throws SurveyException {
    List<SurveyedNode> candidates =
        new ArrayList<>(nodes.stream().filter(node -> node.obstacle().isEmpty()).toList());
    if (candidates.size() < BROKERS) {
      throw new SurveyException(describeShortage(nodes, candidates.size()));
    }
    List<SurveyedNode> chosen = new ArrayList<>();
    while (chosen.size() < BROKERS) {
      SurveyedNode best = Collections.min(candidates, preferenceAfter(chosen));
      candidates.remove(best);
      chosen.add(best);
    }
    return new Placement(
        chosen.stream().map(node -> node.target().name()).sorted().toList(),
        BrokerSize.fitting(chosen),
        chosen.stream().flatMap(node -> node.taints().stream()).distinct().toList(),
        nodeSelectorFor(chosen, nodes));
  }

  /** Prefers a node without taints, then an unused zone, then an agent, and then more memory. */
  private static Comparator<SurveyedNode> preferenceAfter(List<SurveyedNode> chosen) {
    List<String> usedZones =
        chosen.stream().flatMap(node -> node.target().zone().stream()).toList();
    return Comparator.comparing((SurveyedNode node) -> !node.taints().isEmpty())
        .thenComparing(node -> node.target().zone().map(usedZones::contains).orElse(true))
        .thenComparing(node -> node.target().isServer())
        .thenComparing(SurveyedNode::memoryForPodsMib, Comparator.reverseOrder())
        .thenComparing(node -> node.target().name());
  }

  private static Map<String, String> nodeSelectorFor(
      List<SurveyedNode> chosen, List<SurveyedNode> all) {
    Map<String, String> labels = new TreeMap<>();
    if (!all.stream().allMatch(SurveyedNode::isLinux)) {
      labels.put(NodeRequirements.OPERATING_SYSTEM_LABEL, "linux");
    }
    List<String> architectures = chosen.stream()
        .map(SurveyedNode::target)
        .map(KubernetesNode::architecture)
        .map(architecture -> architecture.orElse("amd64"))
        .distinct()
        .toList();
    if (architectures.size() == 1
        && !all.stream().allMatch(SurveyedNode::hasSupportedArchitecture)) {
      labels.put(NodeRequirements.ARCHITECTURE_LABEL, architectures.get(0));
    }
    return labels;
  }

  private static String describeShortage(List<SurveyedNode> nodes, int usable) {
    String obstacles = nodes.stream()
        .flatMap(node -> node.obstacle().map(why -> node.target().name() + " " + why).stream())
        .map(line -> "\n  " + Texts.escapeInvisible(line))
        .collect(Collectors.joining());
    return ("Kafka needs %s Kubernetes nodes to survive the loss of one, but the cluster has %s that can run it.%s\n"
            + "Add or repair nodes. For a single Kafka node without guarantees, use kafka-k3s.singleNode instead of kafka-k3s.production.")
        .formatted(BROKERS, usable, obstacles);
  }
}
