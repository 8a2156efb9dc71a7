package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.ProbeTarget;
import io.github.kafkak3s.operations.status.model.AgentFindings;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.model.Link.State;
import io.github.kafkak3s.operations.status.model.NodeUsage;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Unchecked;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the broken links between Kafka pods. Unless the agents report a sound network, it measures
 * from each pod, which also covers init containers, older bundles and outdated reports.
 *
 * @param pods the Kafka pods, except those on Kubernetes nodes that are down
 */
record LinkCollector(
    CommittedManifests committed,
    ClusterQueries queries,
    FailedQueries failures,
    List<PodState> pods,
    Map<String, CompletableFuture<NodeUsage>> reports,
    Instant time) {
  private static final String AGENT_PORT_NAME = "kafka-k3s-usage";

  /** The time that routes and NetworkPolicies may need to cover a new pod. */
  private static final Duration NETWORK_SETUP = Duration.ofSeconds(20);

  /** The time for which an agent's report can be about the previous pod of a name. */
  private static final Duration REPORT_DELAY = Duration.ofMinutes(2);

  List<Link> findBrokenLinks() {
    List<PodState> running = pods.stream()
        .filter(pod -> committed.isKafkaPod(pod.name())
            && !pod.isTerminating()
            && !pod.statusField("podIP").isEmpty())
        .filter(pod -> containerOlderThan(pod, NETWORK_SETUP).isPresent())
        .toList();
    if (running.size() < 2 || isReportedSound(running)) {
      return List.of();
    }
    Map<String, CompletableFuture<Map<String, State>>> probes = new HashMap<>();
    running.forEach(pod -> probes.put(pod.name(), Background.run(() -> probe(pod, running))));
    if (probes.values().stream().allMatch(probe -> probe.join().isEmpty())) {
      return findReportedFailures(running);
    }
    return toLinks(running, pod -> probes.get(pod.name()).join())
        .filter(link -> isBroken(link, probes.get(link.target().name()).join()))
        .toList();
  }

  private boolean isReportedSound(List<PodState> running) {
    return running.stream().allMatch(PodState::isReady)
        && running.stream().noneMatch(pod -> findings(pod).links(1).isEmpty())
        && toLinks(running, pod -> findings(pod).links(1))
            .allMatch(link -> link.state() == State.OK);
  }

  /**
   * A target that cannot reach itself is dead, frozen or starting, so the network is not to blame.
   */
  private static boolean isBroken(Link link, Map<String, State> probesOfTarget) {
    State own = probesOfTarget.getOrDefault(link.target().name(), State.UNREACHABLE);
    return switch (link.state()) {
      case OK, UNRESOLVED -> false;
      case PORT_CLOSED -> own == State.OK && link.target().isServing();
      case UNREACHABLE, LARGE_PACKETS_LOST -> own == State.OK || own == State.PORT_CLOSED;
    };
  }

  /** Returns the lasting failures between pods that both have a report, as in saved output. */
  private List<Link> findReportedFailures(List<PodState> running) {
    List<PodState> reporting = running.stream()
        .filter(pod -> containerOlderThan(pod, REPORT_DELAY).isPresent()
            && !findings(pod).links(1).isEmpty())
        .toList();
    return toLinks(reporting, pod -> findings(pod).links(2))
        .filter(
            link -> link.state() == State.UNREACHABLE || link.state() == State.LARGE_PACKETS_LOST)
        .toList();
  }

  private static Stream<Link> toLinks(
      List<PodState> ends, Function<PodState, Map<String, State>> statesFrom) {
    return ends.stream().flatMap(source -> {
      Map<String, State> states = statesFrom.apply(source);
      return ends.stream()
          .filter(
              target -> !target.name().equals(source.name()) && states.containsKey(target.name()))
          .map(target -> new Link(source, target, states.get(target.name())));
    });
  }

  private Map<String, State> probe(PodState source, List<PodState> running) {
    List<ProbeTarget> targets = running.stream()
        .map(target -> new ProbeTarget(
            target.name(), target.statusField("podIP"), neededPorts(source, target)))
        .filter(target -> !target.ports().isEmpty())
        .toList();
    String container = containerOlderThan(source, NETWORK_SETUP).orElseThrow();
    List<String> lines = failures
        .trackPodFile(
            Unchecked.NETWORK,
            queries.probeLinks(source.name(), container, agentPort(source), targets))
        .text()
        .lines()
        .toList();
    Map<String, State> states = new HashMap<>();
    for (ProbeTarget target : targets) {
      Stream.of(State.values())
          .filter(state -> lines.contains(target.pod() + " " + state))
          .forEach(state -> states.put(target.pod(), state));
    }
    return states;
  }

  /** Returns the ports that Kafka itself connects to. A NetworkPolicy may close all others. */
  private List<Integer> neededPorts(PodState source, PodState target) {
    KafkaNode node = committed.node(target.name()).orElseThrow();
    return node.listeners().stream()
        .filter(node::isInterNodeListener)
        .filter(listener ->
            committed.isBrokerPod(source.name()) || !node.isInterBrokerListener(listener))
        .map(listener -> listener.bindAddress().port())
        .toList();
  }

  private static int agentPort(PodState pod) {
    return pod.object().node().itemsAt("spec", "containers").stream()
        .flatMap(container -> container.itemsAt("ports").stream())
        .filter(port -> port.textAt("name").equals(AGENT_PORT_NAME))
        .map(port -> Digits.parseOrMinusOne(port.textAt("containerPort"), 5))
        .findFirst()
        .orElse(0);
  }

  /** Returns Kafka's container or an init container, if it has been running for some time. */
  private Optional<String> containerOlderThan(PodState pod, Duration age) {
    String kafka = committed.node(pod.name()).orElseThrow().container().name();
    return pod.containers().stream()
        .filter(each -> each.name().equals(kafka) || (each.isInit() && !each.isSidecar()))
        .filter(each -> each.runningSince().filter(time.minus(age)::isAfter).isPresent())
        .map(ContainerState::name)
        .findFirst();
  }

  private AgentFindings findings(PodState pod) {
    return (reports.containsKey(pod.name()) ? reports.get(pod.name()).join() : NodeUsage.UNKNOWN)
        .findings();
  }
}
