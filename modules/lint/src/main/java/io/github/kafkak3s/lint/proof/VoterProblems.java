package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.Voters;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares the voter lists of a cluster with its controllers. */
public final class VoterProblems {
  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final Map<Integer, KafkaNode> controllers = new TreeMap<>();

  public VoterProblems(ManifestModel bundle, KafkaCluster cluster) {
    this.bundle = bundle;
    this.cluster = cluster;
    for (KafkaNode node : cluster.controllers()) {
      node.nodeId().ifPresent(id -> controllers.put(id, node));
    }
  }

  /**
   * Returns the distinct voter lists of the Kafka nodes. KK2110 reports differences between them.
   */
  public Collection<Voters> distinctLists() {
    Map<List<Voter>, Voters> lists = new LinkedHashMap<>();
    cluster.voters().ifPresent(voters -> lists.put(voters.voters(), voters));
    if (!cluster.hasDynamicQuorum()) {
      for (KafkaNode node : cluster.nodes()) {
        node.voters().ifPresent(voters -> lists.putIfAbsent(voters.voters(), voters));
      }
    }
    return lists.values();
  }

  /**
   * Returns whether a host name does not resolve. Returns false for a pod name whose Service is
   * missing, because KK5016 reports that case.
   */
  public static boolean isUnresolvable(ResolvedHost host) {
    return switch (host.kind()) {
      case UNKNOWN_LABEL, BARE_POD, MALFORMED -> true;
      case NO_SERVICE -> host.pod().isEmpty();
      default -> false;
    };
  }

  /** Describes the first problem of a voter list. Requires that all roles and ids are known. */
  public Optional<String> findIn(Voters voters) {
    Set<Integer> ids = new TreeSet<>(voters.ids());
    if (ids.size() < voters.voters().size()) {
      return Optional.of(
          "controller.quorum.voters lists an id twice, and Kafka keeps only the last entry: "
              + voters.voters());
    }
    boolean isMissing = false;
    for (Voter voter : voters.voters()) {
      isMissing |= !controllers.containsKey(voter.id())
          && (isBroker(voter.id()) || bundle.resolve(voter.host(), cluster).refersToBundle());
    }
    if (isMissing || !ids.containsAll(controllers.keySet())) {
      return Optional.of(
          "controller.quorum.voters lists the ids %s, but the controllers have the node ids %s"
              .formatted(formatIds(ids), formatControllerIds()));
    }
    for (Voter voter : voters.voters()) {
      KafkaNode node = controllers.get(voter.id());
      Optional<String> problem = node == null ? Optional.empty() : findProblem(voter, node, voters);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the voter list includes every controller, and a majority of its entries point
   * to the right controller.
   */
  public boolean hasValidMajority(Voters voters) {
    int found = 0;
    for (Voter voter : voters.voters()) {
      KafkaNode node = controllers.get(voter.id());
      found += node != null && findProblem(voter, node, voters).isEmpty() ? 1 : 0;
    }
    return voters.ids().containsAll(controllers.keySet())
        && found * 2 > voters.voters().size();
  }

  private boolean isBroker(int id) {
    return cluster.brokers().stream().anyMatch(node -> node.nodeId().equals(Optional.of(id)));
  }

  private Optional<String> findProblem(Voter voter, KafkaNode node, Voters voters) {
    ResolvedHost host = bundle.resolve(voter.host(), cluster);
    Optional<KafkaNode> named = cluster.isSingleNode() && host.kind() == ResolvedHost.Kind.LOOPBACK
        ? Optional.of(node)
        : bundle.nodeOf(host);
    if (host.kind() == ResolvedHost.Kind.OTHER_NAMESPACE
        || named.isPresent()
            && !K8sObject.mayBeSameNamespace(named.get().namespace(), node.namespace())) {
      return Optional.of("the voter %s is in the namespace \"%s\", but %s is in \"%s\""
          .formatted(voter, host.namespace(), node.podName(), node.namespace()));
    }
    if (host.kind() == ResolvedHost.Kind.MALFORMED) {
      return Optional.of("the host of the voter %s does not resolve, because %s"
          .formatted(voter, ResolvedHost.CLUSTER_NAME_FORM));
    }
    if (isUnresolvable(host)) {
      return Optional.of(
          "the host of the voter %s lacks the Service name that a pod's DNS name needs. Node %s runs in the pod %s"
              .formatted(voter, voter.id(), node.podName()));
    }
    if (host.kind() == ResolvedHost.Kind.NO_SUCH_POD) {
      return Optional.of(
          "the voter %s points to a pod that does not exist. Node %s runs in the pod %s"
              .formatted(voter, voter.id(), node.podName()));
    }
    if (named.isPresent() && !named.get().equals(node)) {
      return Optional.of("the voter %s points to the pod %s, but that pod has the node id %s"
          .formatted(
              voter,
              named.get().podName(),
              named.get().nodeId().map(Object::toString).orElse("?")));
    }
    List<Integer> ports = new ArrayList<>();
    for (NodeListener listener : node.listeners()) {
      if (listener.isController()) {
        ports.add(listener.bindAddress().port());
      }
    }
    return named.isPresent() && !ports.isEmpty() && !ports.contains(voter.port())
        ? Optional.of("the voter %s uses port %s, but the controller listener of %s uses port %s"
            .formatted(voter, voter.port(), node.podName(), ports.get(0)))
        : findSharedAddress(voter, voters);
  }

  public boolean listsEachControllerOnce(Voters voters) {
    return voters.ids().equals(controllers.keySet())
        && voters.voters().size() == controllers.size();
  }

  /** Describes how a voter's address also leads to another controller, if it does. */
  public Optional<String> findSharedAddress(Voter voter, Voters voters) {
    Optional<PeerAddress> address = addressOf(voter);
    if (address.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> service = address.get().host().service().map(Service::name);
    Optional<KafkaNode> other = address.get().findOtherListener().filter(KafkaNode::isController);
    if (address.get().host().kind() == ResolvedHost.Kind.SERVICE && other.isPresent()) {
      return Optional.of(
          "the voter %s points to the Service \"%s\", which leads to the pod %s with the node id %s"
              .formatted(
                  voter,
                  service.orElseThrow(),
                  other.get().podName(),
                  other.get().nodeId().map(Object::toString).orElse("?")));
    }
    return voters.voters().stream()
        .filter(each -> each.id() != voter.id())
        .filter(each ->
            PeerAddress.normalize(each.host(), each.port()).equals(address.get().normalized()))
        .findFirst()
        .map(each -> "the voters %s and %s have the same address".formatted(voter, each));
  }

  /** Returns the address of a voter, or empty if no controller in the bundle has its id. */
  Optional<PeerAddress> addressOf(Voter voter) {
    return Optional.ofNullable(controllers.get(voter.id()))
        .map(node -> PeerAddress.of(bundle, cluster, node, voter.host(), voter.port()));
  }

  private static String formatIds(Set<Integer> ids) {
    return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private String formatControllerIds() {
    return cluster.controllers().stream()
        .map(node -> node.nodeId().orElseThrow() + " (" + node.podName() + ")")
        .collect(Collectors.joining(", "));
  }
}
