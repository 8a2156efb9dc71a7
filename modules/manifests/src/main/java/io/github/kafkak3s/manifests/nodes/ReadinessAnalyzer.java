package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.dns.ClusterDns;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Analyzes the conditions under which a Kafka pod becomes ready. */
public final class ReadinessAnalyzer {
  /**
   * The probes that must pass before a pod is ready. The startup probe counts because the readiness
   * probe starts only after the startup probe has passed.
   */
  private static final List<String> READINESS_GATING_PROBES =
      List.of("startupProbe", "readinessProbe");

  private ReadinessAnalyzer() {}

  /**
   * Returns a probe that cannot pass until the controllers have formed a quorum, if any. This
   * applies to probes of a broker port, because a broker opens its listeners only after it has
   * registered with the controllers. A controller listener opens immediately.
   */
  public static Optional<Probe> findProbeThatNeedsQuorum(KafkaNode node) {
    for (String field : READINESS_GATING_PROBES) {
      Optional<Probe> probe = Probe.of(node.container(), field);
      if (node.isBroker() && probe.isPresent() && usesBrokerPort(node, probe.get())) {
        return probe;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the Service that causes a startup deadlock, if any. A deadlock occurs if the pod
   * reaches its voters through a Service that publishes only ready pods, while the pod cannot
   * become ready without a quorum.
   */
  public static Optional<Service> findServiceCausingDeadlock(KafkaNode node, ClusterDns dns) {
    return findProbeThatNeedsQuorum(node).flatMap(probe -> findServiceHidingVoters(node, dns));
  }

  /** Returns a Service of the pod through which a voter is reachable only once it is ready. */
  public static Optional<Service> findServiceHidingVoters(KafkaNode node, ClusterDns dns) {
    return findServiceHiding(node.voterList().stream().map(Voter::host).toList(), node, dns);
  }

  /** Returns a Service of the pod through which one of the hosts is reachable only once ready. */
  public static Optional<Service> findServiceHiding(
      List<String> hosts, KafkaNode node, ClusterDns dns) {
    for (String name : hosts) {
      ResolvedHost host = dns.resolve(name, node.pod());
      Optional<Service> service = host.service()
          .filter(each -> !each.publishesNotReadyAddresses() && node.isSelectedBy(each));
      if (service.isPresent() && host.resolvesToServiceOrPod()) {
        return service;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a quorum has no majority with only the first pod of a workload.
   *
   * @param nodes the Kafka nodes of that workload
   * @param voters the number of voters in the quorum
   */
  public static boolean needsLaterPodsForQuorum(List<KafkaNode> nodes, int voters) {
    long own = nodes.stream().filter(KafkaNode::isController).count();
    return own > 1 && own <= voters && voters - own + 1 <= voters / 2;
  }

  private static boolean usesBrokerPort(KafkaNode node, Probe probe) {
    // If controller.listener.names is unknown, the voters' port identifies the controller listener.
    String names = "controller.listener.names";
    KafkaNodeConfig config = node.declaredConfig();
    boolean areNamesKnown = config.value(names).isPresent() || config.isDefinitelyUnset(names);
    for (NodeListener listener : node.listeners()) {
      int port = listener.bindAddress().port();
      boolean mayBeController = listener.isController()
          || !areNamesKnown && node.isController() && mayBeVoterPort(node, port);
      if (!mayBeController && usesPort(node, probe, port)) {
        return true;
      }
    }
    return false;
  }

  private static boolean mayBeVoterPort(KafkaNode node, int port) {
    return node.voters().isEmpty()
        || node.voterList().stream().anyMatch(voter -> voter.port() == port);
  }

  private static boolean usesPort(KafkaNode node, Probe probe, int port) {
    Optional<Integer> probed = probe.port(node.container());
    return probed.isPresent()
        ? probed.get() == port
        : probe.command().stream().anyMatch(word -> mentionsPort(word, port));
  }

  private static boolean mentionsPort(YamlScalar word, int port) {
    return Pattern.compile("(?<![0-9])" + port + "(?![0-9])")
        .matcher(word.text())
        .find();
  }
}
