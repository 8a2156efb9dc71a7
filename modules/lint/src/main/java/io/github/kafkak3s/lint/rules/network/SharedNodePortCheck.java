package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * KK5011: reports an advertised node port whose Service selects several brokers. Different hosts do
 * not help, because every Kubernetes node forwards the port to all pods of the Service.
 */
record SharedNodePortCheck(KafkaCluster cluster, Reporter reporter) {
  void check() {
    List<Route> routes = Route.findAll(reporter.bundle());
    Map<KafkaNode, List<ExternalAccess>> paths = new LinkedHashMap<>();
    for (KafkaNode broker : cluster.brokers()) {
      paths.put(broker, ExternalAccess.findPathsTo(reporter.bundle(), routes, broker));
    }
    paths.forEach((broker, own) -> {
      for (ExternalAccess path : own) {
        if (isAdvertisedNodePort(broker, path, own)) {
          paths.keySet().stream()
              .filter(other -> !other.equals(broker))
              .filter(other -> paths.get(other).stream()
                  .anyMatch(
                      each -> each.object().equals(path.object()) && each.port() == path.port()))
              .filter(other -> !isNodeLocal(path)
                  || !PodPlacement.prefersSeparateNodes(broker, other)
                      && !PodPlacement.isPinnedToNodes(broker.workload()))
              .findFirst()
              .ifPresent(other -> report(broker, other, path));
        }
      }
    });
  }

  /** Returns whether a node port is the only path that the advertised address can refer to. */
  private boolean isAdvertisedNodePort(
      KafkaNode broker, ExternalAccess path, List<ExternalAccess> all) {
    ListenerAddress address = path.listener().advertisedAddress().orElse(null);
    return path.type() == ExternalAccess.Type.NODE_PORT
        && address != null
        && address.port() == path.port()
        && !path.listener().isAdvertisedByPodIp()
        && !broker.advertisesPodHostName(path.listener())
        && !reporter.bundle().dns().resolve(address.host(), broker.namespace()).isClusterInternal()
        && all.stream()
            .filter(each -> each.type() != ExternalAccess.Type.NODE_PORT)
            .noneMatch(each -> each.port() == 0 || each.port() == path.port());
  }

  private static boolean isNodeLocal(ExternalAccess path) {
    return path.object().node().textAt("spec", "externalTrafficPolicy").equals("Local");
  }

  private void report(KafkaNode broker, KafkaNode other, ExternalAccess path) {
    Reporter.FindingBuilder finding = reporter
        .at(
            broker.advertisedListenersLocation(),
            "%s advertises the node port %s for the listener %s, but %s also routes that port to %s"
                .formatted(
                    broker.podName(),
                    path.port(),
                    path.listener().name(),
                    path.object().quotedName(),
                    other.podName()))
        .related(path.location(), "the node port")
        .consequence(SharedExternalAddress.CONSEQUENCE)
        .help(
            "give each broker its own Service and node port, and advertise that port. If each broker advertises the address of its own Kubernetes node, you can instead set externalTrafficPolicy: Local in the Service, and separate the brokers with podAntiAffinity");
    if (isNodeLocal(path)) {
      finding
          .severity(Severity.WARNING)
          .consequence(
              "if both brokers run on one Kubernetes node, " + SharedExternalAddress.CONSEQUENCE)
          .help("add podAntiAffinity for these pods, with topologyKey: kubernetes.io/hostname");
    }
  }
}
