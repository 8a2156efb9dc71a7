package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** KK5010: checks that each broker has its own node port within the Kubernetes NodePort range. */
public final class NodePortRange implements LintRule {
  private static final int MIN_PORT = 30000;
  private static final int MAX_PORT = 32767;

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Map<String, NodePortUse> taken = new HashMap<>();
    Set<Integer> opened = new HashSet<>();
    boolean isRejected = false;
    for (Service service : bundle.services()) {
      for (Service.Port port : service.ports()) {
        int number = Ports.parsePort(port.node().textAt("nodePort"));
        if (number > 0) {
          opened.add(number);
          NodePortUse own = new NodePortUse(service, port.node().locationOf("nodePort"));
          isRejected |= reportIfRejected(own, port, number, taken, reporter);
        }
      }
    }
    if (isRejected || !bundle.set().hasAllObjectsOfKind("Service")) {
      return;
    }
    for (KafkaCluster cluster : bundle.clusters()) {
      Set<String> names = exposedListeners(bundle, cluster, opened);
      for (KafkaNode broker : cluster.brokers()) {
        List<ExternalAccess> accesses = ExternalAccess.findPathsTo(bundle, List.of(), broker);
        for (NodeListener listener : broker.listeners()) {
          int port = listener.advertisedAddress().map(ListenerAddress::port).orElse(0);
          if (!isInNodePortRange(port) || port == listener.bindAddress().port()) {
            continue;
          }
          Optional<ExternalAccess> other = findAccessWithMismatchedPort(listener, port, accesses);
          // Skip listeners that are advertised as localhost, because KK5017 reports them.
          if (other.isPresent() && !listener.isAdvertisedAsLocalhost()) {
            reportPortMismatch(broker, other.get(), reporter);
          } else if (names.contains(listener.name()) && !opened.contains(port)) {
            reportMissingService(broker, listener, port, reporter);
          }
        }
      }
    }
  }

  /**
   * Returns the listener's NodePort Service access if its node port differs from the advertised
   * port. Returns empty if any Service or route of the listener may use the advertised port.
   */
  private static Optional<ExternalAccess> findAccessWithMismatchedPort(
      NodeListener listener, int advertised, List<ExternalAccess> accesses) {
    Optional<ExternalAccess> other = Optional.empty();
    for (ExternalAccess access : accesses) {
      if (access.listener().equals(listener)) {
        if (access.port() == advertised
            || access.port() == 0
            || access.type() != ExternalAccess.Type.NODE_PORT) {
          return Optional.empty();
        }
        other = Optional.of(access);
      }
    }
    return other;
  }

  /** Returns whether a port is in the default NodePort range of Kubernetes. */
  static boolean isInNodePortRange(int port) {
    return port >= MIN_PORT && port <= MAX_PORT;
  }

  private static void reportPortMismatch(
      KafkaNode broker, ExternalAccess access, Reporter reporter) {
    reporter
        .at(
            broker.advertisedListenersLocation(),
            "%s advertises the node port %s for the listener %s, but %s opens the node port %s"
                .formatted(
                    broker.podName(),
                    access.listener().advertisedAddress().orElseThrow().port(),
                    access.listener().name(),
                    access.object().quotedName(),
                    access.port()))
        .impact(Impact.NO_EXTERNAL_ACCESS)
        .consequence(
            "after the bootstrap request, external clients try to connect to the advertised port, which leads to the wrong broker or to none")
        .help("advertise the node port of the Service for this broker")
        .related(access.location(), "the open port")
        .about(access.listener().name());
  }

  /** The Service that uses a node port, and the source location of that port. */
  private record NodePortUse(Service service, SourceLocation location) {}

  private static boolean reportIfRejected(
      NodePortUse portUse,
      Service.Port port,
      int number,
      Map<String, NodePortUse> usedPorts,
      Reporter reporter) {
    NodePortUse first = usedPorts.putIfAbsent(number + port.node().textAt("protocol"), portUse);
    if (!isInNodePortRange(number)) {
      reporter
          .at(
              portUse.service().object(),
              portUse.location(),
              "the node port %s of %s is not in the range %s to %s"
                  .formatted(number, portUse.service().object().quotedName(), MIN_PORT, MAX_PORT))
          .consequence("the API server rejects the Service")
          .failsSync()
          .help(
              "set nodePort to a port in that range, and use the same port in advertised.listeners");
    } else if (first != null) {
      Reporter.FindingBuilder report = reporter
          .at(
              portUse.service().object(),
              portUse.location(),
              "the node port %s of %s is already used by another Service port"
                  .formatted(number, portUse.service().object().quotedName()))
          .consequence(
              "the API server rejects the second Service with \"provided port is already allocated\"")
          .help("set a different nodePort for each port")
          .failsSync()
          .related(first.location(), "the first port");
      if (reporter.bundle().kafkaWorkloads().stream().anyMatch(first.service()::selects)) {
        report.affectsKafka();
      }
    }
    return !isInNodePortRange(number) || first != null;
  }

  /**
   * Reports a broker that advertises a node port that no Service opens, although other brokers do
   * have a node port for the same listener.
   */
  private static void reportMissingService(
      KafkaNode broker, NodeListener listener, int port, Reporter reporter) {
    reporter
        .at(
            broker.advertisedListenersLocation(),
            "%s advertises the node port %s for the listener %s, but no Service opens it"
                .formatted(broker.podName(), port, listener.name()))
        .impact(Impact.NO_EXTERNAL_ACCESS)
        .consequence("external clients cannot use the partitions that this broker leads")
        .help(
            "add a Service of type NodePort for %s with this node port".formatted(broker.podName()))
        .about(listener.name());
  }

  /** Returns the names of the listeners that a node port exposes for at least one broker. */
  private static Set<String> exposedListeners(
      ManifestModel bundle, KafkaCluster cluster, Set<Integer> openPorts) {
    Set<String> names = new HashSet<>();
    for (Workload workload : cluster.workloads()) {
      if (hasNodePort(workload, bundle)) {
        for (KafkaNode node : bundle.nodesOf(workload)) {
          for (NodeListener listener : node.listeners()) {
            Optional<ListenerAddress> address = listener.advertisedAddress();
            if (address.isPresent() && openPorts.contains(address.get().port())) {
              names.add(listener.name());
            }
          }
        }
      }
    }
    return names;
  }

  private static boolean hasNodePort(Workload workload, ManifestModel bundle) {
    return bundle.servicesOf(workload).stream()
        .anyMatch(service -> service.type().equals("NodePort"));
  }
}
