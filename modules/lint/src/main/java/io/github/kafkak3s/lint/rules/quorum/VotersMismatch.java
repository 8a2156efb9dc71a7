package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.proof.VoterProblems;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.Voters;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;
import java.util.Optional;

/** KK2102: reports a voter list that is missing, or does not match the cluster's controllers. */
public final class VotersMismatch implements ClusterRule {
  private static final String MORE_VOTERS_WARNING =
      ". Warning: more voters can split a static quorum that already runs (KK2103). In such a cluster, keep the voters, and run the new nodes with only the broker role";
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
      VoterProblems problems = new VoterProblems(reporter.bundle(), cluster);
      for (Voters voters : problems.distinctLists()) {
        checkVoterList(voters, problems, cluster, reporter);
      }
      for (KafkaNode node : cluster.nodes()) {
        if (!node.isController() && node.workload().containers().size() == 1) {
          checkLocalhostVoter(node, reporter);
          checkBootstrapServers(node, cluster, reporter);
        }
      }
    }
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
      if (!VoterProblems.isUnresolvable(host) && host.kind() != ResolvedHost.Kind.NO_SUCH_POD) {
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

  private static void checkVoterList(
      Voters voters, VoterProblems problems, KafkaCluster cluster, Reporter reporter) {
    Optional<String> problem = problems.findIn(voters);
    if (problem.isPresent()) {
      Reporter.FindingBuilder report = reporter
          .at(voters.property().valueLocation(), problem.get())
          .consequence(
              "the quorum treats each wrong entry as a controller that is down. A controller exits at startup if its node id is not in the list")
          .help(
              "list each controller once as a voter, in the form <node id>@<host>:<controller listener port>"
                  + (voters.voters().size() < cluster.controllers().size()
                      ? MORE_VOTERS_WARNING
                      : ""));
      List<Voter> candidates =
          problems.listsEachControllerOnce(voters) ? voters.voters() : List.of();
      candidates.stream()
          .filter(voter -> problems.findSharedAddress(voter, voters).isPresent())
          .findFirst()
          .ifPresent(voter -> report
              .consequence(
                  "votes and fetches reach the wrong controller, so an election can fail although a majority is up")
              .help(
                  "use the DNS name of each controller's pod as its host, as in %s@%s:%s. Keep the ids"
                      .formatted(
                          voter.id(),
                          podHostNameOf(voter, cluster, reporter.bundle()),
                          voter.port())));
      if (problems.hasValidMajority(voters)) {
        report.markLatent();
      }
      return;
    }
    checkVoterServicePorts(voters, cluster, reporter);
  }

  private static boolean areRolesAndIdsKnown(KafkaCluster cluster) {
    return cluster.nodesWithUnknownRoles().isEmpty()
        && cluster.controllers().stream().allMatch(node -> node.nodeId().isPresent());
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
}
