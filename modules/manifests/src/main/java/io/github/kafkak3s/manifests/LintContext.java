package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Facts about the target environment that the manifests do not contain. They come from kafka.yaml
 * or from plugin parameters.
 *
 * @param nodes the nodes of the Kubernetes cluster, or empty if unknown
 * @param kubernetesVersion the Kubernetes major and minor version, such as {@code 1.35}
 * @param loadBalancer the implementation behind LoadBalancer Services: {@code servicelb},
 *     {@code other} or {@code none}
 * @param release the Kafka release declared in kafka.yaml
 * @param declaredSecrets the Secrets that kafka.yaml declares as existing outside the bundle
 * @param isGenerated whether the bundle was compiled from kafka.yaml
 * @param guarantees the fault-tolerance guarantees declared in kafka.yaml
 * @param minIsr the {@code min.insync.replicas} in effect on the running cluster, if it differs
 *     from the value in the bundle
 */
public record LintContext(
    Optional<List<KubernetesNode>> nodes,
    Optional<String> kubernetesVersion,
    Optional<String> loadBalancer,
    Optional<KafkaRelease> release,
    Set<DeclaredSecret> declaredSecrets,
    boolean isGenerated,
    List<AvailabilityGuarantee> guarantees,
    Optional<Integer> minIsr) {
  private static final int MAX_NODES = 10_000;

  /** The lint context to use when nothing is known about the target environment. */
  public static final LintContext NONE = new LintContext(
      Optional.empty(),
      Optional.empty(),
      Optional.empty(),
      Optional.empty(),
      Set.of(),
      false,
      List.of(),
      Optional.empty());

  public LintContext {
    nodes = nodes.isPresent() ? Optional.of(List.copyOf(nodes.get())) : nodes;
    declaredSecrets = Set.copyOf(declaredSecrets);
    guarantees = List.copyOf(guarantees);
  }

  public Optional<DeclaredSecret> findDeclaredSecret(String name) {
    return declaredSecrets.stream().filter(secret -> secret.name().equals(name)).findFirst();
  }

  public LintContext withGuarantees(List<AvailabilityGuarantee> newGuarantees) {
    return new LintContext(
        nodes,
        kubernetesVersion,
        loadBalancer,
        release,
        declaredSecrets,
        isGenerated,
        newGuarantees,
        minIsr);
  }

  public LintContext withNodes(List<KubernetesNode> newNodes) {
    return new LintContext(
        Optional.of(newNodes),
        kubernetesVersion,
        loadBalancer,
        release,
        declaredSecrets,
        isGenerated,
        guarantees,
        minIsr);
  }

  /**
   * Returns a copy with the {@code min.insync.replicas} that is in effect on the running cluster,
   * for when it differs from the value in the bundle.
   */
  public LintContext withMinIsr(int runningMinIsr) {
    return new LintContext(
        nodes,
        kubernetesVersion,
        loadBalancer,
        release,
        declaredSecrets,
        isGenerated,
        guarantees,
        Optional.of(runningMinIsr));
  }

  /** Returns the Kubernetes nodes that accept pods, or empty if the nodes are unknown. */
  public Optional<List<KubernetesNode>> schedulableNodes() {
    return nodes.map(all -> all.stream().filter(KubernetesNode::isSchedulable).toList());
  }

  /** Returns the Kubernetes nodes, or empty unless their names are known. */
  public Optional<List<KubernetesNode>> namedNodes() {
    return nodes.filter(all -> !all.stream().allMatch(KubernetesNode::isPlaceholder));
  }

  /**
   * Creates placeholder nodes for the given numbers of K3s servers and agents.
   *
   * @throws IllegalArgumentException if a count is negative or above 10,000
   */
  public static List<KubernetesNode> placeholderNodes(int servers, int agents) {
    if (servers < 0 || agents < 0 || servers > MAX_NODES || agents > MAX_NODES) {
      throw new IllegalArgumentException("servers=" + servers + ",agents=" + agents);
    }
    List<KubernetesNode> nodes = new ArrayList<>();
    for (int i = 1; i <= servers; i++) {
      nodes.add(KubernetesNode.placeholder("server-" + i, true));
    }
    for (int i = 1; i <= agents; i++) {
      nodes.add(KubernetesNode.placeholder("agent-" + i, false));
    }
    return List.copyOf(nodes);
  }

  /**
   * Parses the {@code kafka-k3s.nodes} parameter, such as {@code servers=1,agents=2}. Either count
   * may be omitted. Returns empty if the text is malformed or the total is zero.
   */
  public static Optional<List<KubernetesNode>> parseNodes(String text) {
    int servers = -1;
    int agents = -1;
    for (String part : text.split(",", -1)) {
      int equals = part.indexOf('=');
      int count =
          equals < 0 ? -1 : Digits.parseOrMinusOne(part.substring(equals + 1).strip(), 4);
      String name = equals < 0 ? "" : part.substring(0, equals).strip();
      if (count < 0) {
        return Optional.empty();
      }
      if (name.equals("servers") && servers < 0) {
        servers = count;
      } else if (name.equals("agents") && agents < 0) {
        agents = count;
      } else {
        return Optional.empty();
      }
    }
    List<KubernetesNode> nodes = placeholderNodes(Math.max(servers, 0), Math.max(agents, 0));
    return nodes.isEmpty() ? Optional.empty() : Optional.of(nodes);
  }
}
