package io.github.kafkak3s.node.network;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.internals.KafkaGauges;
import io.github.kafkak3s.node.network.LinkProbe.State;
import io.github.kafkak3s.node.tasks.BackgroundTask;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Measures the pod network from this Kafka node to each peer. It only reports, because a node that
 * is cut off cannot distinguish that from dead peers. The usage report gets the entries
 * {@code network.<state>.<host>=<consecutive rounds with that state>}.
 */
public final class NetworkProbes {
  public static final long PAUSE_MILLIS = 10_000;

  /** Allows for two lost SYN packets. */
  private static final int TIMEOUT_MILLIS = 4_000;

  private final LinkProbe probe;
  private final Map<String, State> states = new HashMap<>();
  private final Map<String, Long> rounds = new HashMap<>();

  NetworkProbes(LinkProbe probe) {
    this.probe = probe;
  }

  /** Adds the results to the reports, and returns the task. The agents must have a port. */
  public static BackgroundTask createTask(AgentContext context) {
    NetworkProbes probes =
        new NetworkProbes(new LinkProbe(AgentPort.number().getAsInt(), TIMEOUT_MILLIS));
    Reports reports = context.reports();
    reports.addPage(LinkProbe.PAGE, () -> "");
    reports.addUsage(probes::report);
    reports.addGauge("unreachable_peers", probes::countUnreachablePeers);
    reports.addGauge(
        "under_min_isr_partitions", () -> KafkaGauges.partitionsUnderMinIsr().orElse(null));
    return () -> {
      Map<String, List<Integer>> ports = context.addresses().stream()
          .collect(Collectors.groupingBy(
              HostAndPort::host, Collectors.mapping(HostAndPort::port, Collectors.toList())));
      ports.remove(context.node().host());
      probes.measure(ports);
      return PAUSE_MILLIS;
    };
  }

  void measure(Map<String, List<Integer>> portsByHost) {
    retain(portsByHost.keySet());
    portsByHost.forEach((host, ports) -> update(host, probe.measure(host, ports)));
  }

  private synchronized void retain(Set<String> hosts) {
    states.keySet().retainAll(hosts);
    rounds.keySet().retainAll(hosts);
  }

  private synchronized void update(String host, State state) {
    State previous = states.put(host, state);
    rounds.put(host, state == previous ? rounds.get(host) + 1 : 1);
  }

  synchronized void report(Map<String, Long> values) {
    states.forEach((host, state) -> values.put("network." + state + "." + host, rounds.get(host)));
  }

  /** Leaves out peers that are starting, and removed brokers, whose names do not resolve. */
  synchronized long countUnreachablePeers() {
    return states.values().stream()
        .filter(state -> state == State.UNREACHABLE || state == State.LARGE_PACKETS_LOST)
        .count();
  }
}
