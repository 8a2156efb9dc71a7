package io.github.kafkak3s.lint.proof;

import static io.github.kafkak3s.lint.proof.Premise.DISTINCT_VOTERS;
import static io.github.kafkak3s.lint.proof.Premise.REACHABLE_BROKERS;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.Voters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the addresses of voters and brokers lead to the right pods. Requires that the roles
 * and ids of all Kafka nodes are known.
 */
final class AddressPremises {
  private static final String VOTERS = "controller.quorum.voters";
  private static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final List<PremiseResult> doubts = new ArrayList<>();
  private final Map<String, KafkaNode> brokersByAddress = new HashMap<>();

  private AddressPremises(ManifestModel bundle, KafkaCluster cluster) {
    this.bundle = bundle;
    this.cluster = cluster;
  }

  static List<PremiseResult> findDoubts(ManifestModel bundle, KafkaCluster cluster) {
    AddressPremises check = new AddressPremises(bundle, cluster);
    check.checkVoters();
    if (cluster.brokers().size() > 1) {
      cluster.brokers().forEach(check::checkBroker);
    }
    return check.doubts;
  }

  private void checkVoters() {
    for (KafkaNode node : cluster.nodes()) {
      if (node.voters().isEmpty() && !cluster.hasDynamicQuorum()) {
        checkNodeWithoutVoters(node);
      }
    }
    VoterProblems problems = new VoterProblems(bundle, cluster);
    for (Voters voters : problems.distinctLists()) {
      SourceLocation location = voters.property().valueLocation();
      if (!cluster.controllers().isEmpty()) {
        problems
            .findIn(voters)
            .ifPresent(problem -> doubts.add(DISTINCT_VOTERS.refuted(problem, location)));
      }
      voters.voters().forEach(voter -> checkVoter(voter, voters, problems));
    }
  }

  private void checkNodeWithoutVoters(KafkaNode node) {
    KafkaNodeConfig config = node.declaredConfig();
    List<String> servers = config.listValue(BOOTSTRAP_SERVERS).orElse(List.of());
    SourceLocation location = config.locationOf(BOOTSTRAP_SERVERS);
    if (servers.isEmpty() || config.value(VOTERS).isEmpty()) {
      doubts.add(DISTINCT_VOTERS.unknown(
          "the voters of " + node.podName() + " are unknown", config.locationOf(VOTERS)));
    } else if (node.isController() || cluster.voters().isEmpty()) {
      doubts.add(DISTINCT_VOTERS.unknown(
          "a dynamic quorum records its voters only on the disks of the controllers", location));
    } else if (servers.size() < cluster.voterList().size()) {
      doubts.add(DISTINCT_VOTERS.assumed(
          node.podName() + " has fewer bootstrap servers than there are voters", location));
    }
  }

  private void checkVoter(Voter voter, Voters voters, VoterProblems problems) {
    SourceLocation location = voters.property().valueLocation();
    Optional<PeerAddress> address = problems.addressOf(voter);
    if (address.isEmpty()) {
      doubts.add(DISTINCT_VOTERS.unknown(
          "the voter " + voter + " is not a controller in these manifests", location));
      return;
    }
    if (cluster.isSingleNode() || address.get().reachesOwner()) {
      return;
    }
    // A controller may list itself as localhost, if no other Kafka node has the same list.
    List<KafkaNode> callers = cluster.nodes().stream()
        .filter(node -> !node.equals(address.get().owner()))
        .filter(node -> cluster.hasDynamicQuorum() || node.voterList().equals(voters.voters()))
        .toList();
    if (callers.isEmpty() && HostSyntax.isLoopback(voter.host())) {
      return;
    }
    if (callers.stream().anyMatch(address.get()::staysInPod)) {
      doubts.add(DISTINCT_VOTERS.refuted(
          "the voter " + voter + " is a different pod for each Kafka node", location));
    } else {
      doubts.add(DISTINCT_VOTERS.assumed(describeUntraced(address.get()), location));
    }
  }

  private void checkBroker(KafkaNode broker) {
    SourceLocation location = broker.advertisedListenersLocation();
    Optional<NodeListener> listener =
        broker.listeners().stream().filter(broker::isInterBrokerListener).findFirst();
    if (listener.isEmpty()) {
      doubts.add(REACHABLE_BROKERS.unknown(
          "the inter-broker listener of " + broker.podName() + " is unknown", location));
      return;
    }
    if (listener.get().isAdvertisedByPodIp() || broker.advertisesPodHostName(listener.get())) {
      return;
    }
    Optional<ListenerAddress> advertised =
        listener.get().advertisedAddress().filter(address -> !address.host().isEmpty());
    if (advertised.isEmpty()) {
      doubts.add(REACHABLE_BROKERS.assumed(
          "the address that " + broker.podName() + " advertises is known only at run time",
          location));
      return;
    }
    checkBrokerAddress(
        PeerAddress.of(
            bundle, cluster, broker, advertised.get().host(), advertised.get().port()),
        location);
  }

  private void checkBrokerAddress(PeerAddress address, SourceLocation location) {
    KafkaNode broker = address.owner();
    Optional<KafkaNode> other = Optional.ofNullable(
            brokersByAddress.putIfAbsent(address.normalized(), broker))
        .or(address::findOtherListener);
    String advertises = broker.podName() + " advertises " + address.normalized();
    if (address.staysInPod(broker)) {
      doubts.add(REACHABLE_BROKERS.refuted(advertises + " to the other brokers", location));
    } else if (other.isPresent()) {
      doubts.add(REACHABLE_BROKERS.refuted(
          advertises + ", which leads to " + other.get().podName(), location));
    } else if (!address.reachesOwner()) {
      doubts.add(REACHABLE_BROKERS.assumed(describeUntraced(address), location));
    }
  }

  private static String describeUntraced(PeerAddress address) {
    return "the manifests do not show that %s leads to %s"
        .formatted(address.normalized(), address.owner().podName());
  }
}
