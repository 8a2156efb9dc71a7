package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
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

/** KK2102: reports a voter list that is missing, or does not match the cluster's controllers. */
public final class VotersMismatch implements ClusterRule {
  private static final String QUORUM_BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    for (KafkaNode node : cluster.nodes()) {
      checkWildcardVoter(node, cluster, reporter);
      if (node.index() == 0) {
        MissingVotersCheck.check(node, cluster, reporter);
      }
    }
    if (areRolesAndIdsKnown(cluster) && !cluster.controllers().isEmpty()) {
      for (Voters voters : distinctVoterLists(cluster)) {
        checkVoterList(voters, cluster, reporter);
      }
      for (KafkaNode node : cluster.nodes()) {
        if (!node.isController() && node.workload().containers().size() == 1) {
          checkLocalhostVoter(node, reporter);
          checkBootstrapServers(node, cluster, reporter);
        }
      }
    }
  }

  /**
   * Returns the distinct voter lists of a cluster's nodes. KK2110 reports differences between them.
   */
  private static Collection<Voters> distinctVoterLists(KafkaCluster cluster) {
    Map<List<Voter>, Voters> lists = new LinkedHashMap<>();
    cluster.voters().ifPresent(voters -> lists.put(voters.voters(), voters));
    if (!cluster.hasDynamicQuorum()) {
      for (KafkaNode node : cluster.nodes()) {
        node.voters().ifPresent(voters -> lists.putIfAbsent(voters.voters(), voters));
      }
    }
    return lists.values();
  }

  /** Reports a voter with the host 0.0.0.0, which makes every node reject the whole list. */
  private static void checkWildcardVoter(KafkaNode node, KafkaCluster cluster, Reporter reporter) {
    for (Voter voter : node.voterList()) {
      if (voter.host().equals("0.0.0.0") && !node.runsReleaseBefore(Threshold.ROUTABLE_VOTERS)) {
        reporter
            .at(
                node.voters().orElseThrow().property().valueLocation(),
                "controller.quorum.voters contains %s, but 0.0.0.0 is only valid as a bind address"
                    .formatted(voter))
            .consequence("Kafka exits at startup with \"Host string (0.0.0.0) is not routeable\"")
            .help("use the DNS name of the controller's pod as the host: "
                + podHostNameOf(voter, cluster, reporter.bundle())
                + (cluster.isSingleNode() ? ", or localhost" : ""));
      }
    }
  }

  /** Reports a broker-only node whose voter list points to localhost. */
  private static void checkLocalhostVoter(KafkaNode broker, Reporter reporter) {
    for (Voter voter : broker.voterList()) {
      if (HostSyntax.isLoopback(voter.host())) {
        reporter
            .at(
                broker.voters().orElseThrow().property().valueLocation(),
                "the voter %s points to localhost, but %s is not a controller"
                    .formatted(voter, broker.podName()))
            .consequence("the broker finds no controller and exits")
            .help("use the controller's DNS name as the host, in the form <pod>.<service>");
        return;
      }
    }
  }

  /**
   * Reports a broker if none of the hosts in its {@code controller.quorum.bootstrap.servers}
   * exists.
   */
  private static void checkBootstrapServers(
      KafkaNode broker, KafkaCluster cluster, Reporter reporter) {
    Optional<NodeProperty> option = broker.declaredConfig().findExplicit(QUORUM_BOOTSTRAP_SERVERS);
    List<String> servers =
        broker.declaredConfig().listValue(QUORUM_BOOTSTRAP_SERVERS).orElse(List.of());
    for (String server : servers) {
      ResolvedHost host = reporter.bundle().resolve(HostSyntax.withoutPort(server), cluster);
      if (!isUnresolvable(host) && host.kind() != ResolvedHost.Kind.NO_SUCH_POD) {
        return;
      }
    }
    if (option.isPresent() && !servers.isEmpty()) {
      reporter
          .at(
              option.get().valueLocation(),
              "%s of %s refers only to Services or pods that do not exist: %s"
                  .formatted(
                      QUORUM_BOOTSTRAP_SERVERS, broker.podName(), String.join(", ", servers)))
          .consequence("the broker finds no controller and exits")
          .help(
              "list the controllers' Service, or list their pods in the form <pod>.<service>:<port>");
    }
  }

  private static void checkVoterList(Voters voters, KafkaCluster cluster, Reporter reporter) {
    Optional<String> problem = findVoterProblem(voters, cluster, reporter.bundle());
    if (problem.isPresent()) {
      Reporter.FindingBuilder report = reporter
          .at(voters.property().valueLocation(), problem.get())
          .consequence(
              "the quorum treats each wrong entry as a controller that is down. A controller exits at startup if its node id is not in the list")
          .help(
              "list each controller once as a voter, in the form <node id>@<host>:<controller listener port>");
      if (hasMajorityOfValidVoters(voters, cluster, reporter.bundle())) {
        report.markLatent();
      }
      return;
    }
    checkVoterServicePorts(voters, cluster, reporter);
  }

  /**
   * Returns whether a host name does not resolve. Returns false for a pod name whose Service is
   * missing, because KK5016 reports that case.
   */
  private static boolean isUnresolvable(ResolvedHost host) {
    return switch (host.kind()) {
      case UNKNOWN_LABEL, BARE_POD, MALFORMED -> true;
      case NO_SERVICE -> host.pod().isEmpty();
      default -> false;
    };
  }

  private static boolean areRolesAndIdsKnown(KafkaCluster cluster) {
    return cluster.nodesWithUnknownRoles().isEmpty()
        && cluster.controllers().stream().allMatch(node -> node.nodeId().isPresent());
  }

  private static Optional<String> findVoterProblem(
      Voters voters, KafkaCluster cluster, ManifestModel bundle) {
    Set<Integer> ids = new TreeSet<>(voters.ids());
    if (ids.size() < voters.voters().size()) {
      return Optional.of(
          "controller.quorum.voters lists an id twice, and Kafka keeps only the last entry: "
              + voters.voters());
    }
    Map<Integer, KafkaNode> controllers = controllersById(cluster);
    boolean isMissing = false;
    for (Voter voter : voters.voters()) {
      isMissing |= !controllers.containsKey(voter.id())
          && (isBroker(voter.id(), cluster)
              || bundle.resolve(voter.host(), cluster).refersToBundle());
    }
    if (isMissing || !ids.containsAll(controllers.keySet())) {
      return Optional.of(
          "controller.quorum.voters lists the ids %s, but the controllers have the node ids %s"
              .formatted(formatIds(ids), formatControllerIds(cluster)));
    }
    for (Voter voter : voters.voters()) {
      KafkaNode node = controllers.get(voter.id());
      Optional<String> problem =
          node == null ? Optional.empty() : findVoterProblem(voter, node, cluster, bundle);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }

  private static Map<Integer, KafkaNode> controllersById(KafkaCluster cluster) {
    Map<Integer, KafkaNode> controllers = new TreeMap<>();
    for (KafkaNode node : cluster.controllers()) {
      controllers.put(node.nodeId().orElseThrow(), node);
    }
    return controllers;
  }

  /**
   * Returns whether the voter list includes every controller, and a majority of its entries point
   * to the right controller.
   */
  private static boolean hasMajorityOfValidVoters(
      Voters voters, KafkaCluster cluster, ManifestModel bundle) {
    Map<Integer, KafkaNode> controllers = controllersById(cluster);
    int found = 0;
    for (Voter voter : voters.voters()) {
      KafkaNode node = controllers.get(voter.id());
      found += node != null && findVoterProblem(voter, node, cluster, bundle).isEmpty() ? 1 : 0;
    }
    return voters.ids().containsAll(controllers.keySet())
        && found * 2 > voters.voters().size();
  }

  private static boolean isBroker(int id, KafkaCluster cluster) {
    return cluster.brokers().stream().anyMatch(node -> node.nodeId().equals(Optional.of(id)));
  }

  private static Optional<String> findVoterProblem(
      Voter voter, KafkaNode node, KafkaCluster cluster, ManifestModel bundle) {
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
        : Optional.empty();
  }

  /** Reports a voter whose host is a ClusterIP Service that does not expose the voter's port. */
  private static void checkVoterServicePorts(
      Voters voters, KafkaCluster cluster, Reporter reporter) {
    for (Voter voter : voters.voters()) {
      ResolvedHost host = reporter.bundle().resolve(voter.host(), cluster);
      if (!host.mayExposePort(voter.port())) {
        Service service = host.service().orElseThrow();
        reporter
            .at(
                voters.property().valueLocation(),
                "the voter %s points to the Service \"%s\", which has no port %s"
                    .formatted(voter, service.name(), voter.port()))
            .consequence(
                "the broker cannot register, and port 9092 never opens. A broker always connects to the active controller at the address in the voter list, even if both run in the same process")
            .help(
                !service.isExternal()
                    ? "add the port to the Service"
                        + (cluster.isSingleNode() ? ", or use localhost as the voter's host" : "")
                    : cluster.isSingleNode()
                        ? "use localhost as the voter's host"
                        // Do not suggest opening the port on an external Service, because external
                        // clients could then change the quorum.
                        : "use the DNS name of the controller's pod as the host: "
                            + podHostNameOf(voter, cluster, reporter.bundle()));
        return;
      }
    }
  }

  private static String podHostNameOf(Voter voter, KafkaCluster cluster, ManifestModel bundle) {
    for (KafkaNode node : cluster.controllers()) {
      if (node.nodeId().equals(Optional.of(voter.id()))
          && !node.workload().subdomain().isEmpty()) {
        return bundle.dns().fullName(node.pod());
      }
    }
    return "<pod>.<headless service>";
  }

  private static String formatIds(Set<Integer> ids) {
    return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private static String formatControllerIds(KafkaCluster cluster) {
    return cluster.controllers().stream()
        .map(node -> node.nodeId().orElseThrow() + " (" + node.podName() + ")")
        .collect(Collectors.joining(", "));
  }
}
