package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the internal and external client listeners of a cluster defined by plain workloads. */
final class WorkloadListeners {
  private static final List<String> LISTENERS = List.of("spec", "listeners");

  private static final Set<ResolvedHost.Kind> OUTSIDE_HOSTS =
      Set.of(ResolvedHost.Kind.OUTSIDE, ResolvedHost.Kind.ADDRESS);

  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final Notes notes;

  WorkloadListeners(ManifestModel bundle, KafkaCluster cluster, Notes notes) {
    this.bundle = bundle;
    this.cluster = cluster;
    this.notes = notes;
  }

  List<ImportedListener> read() {
    KafkaNode broker =
        cluster.brokers().stream().findFirst().orElse(cluster.nodes().get(0));
    Map<String, ExternalAccess> outside = new LinkedHashMap<>();
    ExternalAccess.findPathsTo(bundle, Route.findAll(bundle), broker).stream()
        .filter(access -> access.port() > 0 || access.type() == ExternalAccess.Type.ROUTE)
        .filter(access -> !isControllerListener(broker, access.listener()))
        .forEach(access -> outside.putIfAbsent(access.listener().name(), access));
    List<NodeListener> all = broker.listeners().stream()
        .filter(listener -> !isControllerListener(broker, listener))
        .toList();
    List<NodeListener> inside =
        all.stream().filter(listener -> !outside.containsKey(listener.name())).toList();
    inside.forEach(this::reportIfAdvertisedOutside);
    List<NodeListener> reachable =
        inside.stream().filter(listener -> !listener.isAdvertisedAsLocalhost()).toList();
    if (!reachable.isEmpty()) {
      inside.stream()
          .filter(NodeListener::isAdvertisedAsLocalhost)
          .forEach(listener -> notes.explain(
              "The listener " + listener.name()
                  + " was not imported, because it advertises localhost.",
              LISTENERS));
      inside = reachable;
    }
    List<NodeListener> clients = inside.stream()
        .filter(listener ->
            !broker.isInterBrokerListener(listener) || hasClientService(broker, listener))
        .toList();
    List<ImportedListener> listeners = new ArrayList<>();
    for (NodeListener listener : clients.isEmpty() ? inside.isEmpty() ? all : inside : clients) {
      listeners.add(toImportedListener(broker, listener, Map.of(), ""));
    }
    for (ExternalAccess access : outside.values()) {
      Map<String, Object> expose = ExposeFields.fromBrokerAddresses(access, cluster.brokers());
      String name = access.listener().name();
      if (expose.isEmpty() && inside.isEmpty()) {
        boolean isEncrypted =
            access.listener().protocol().map(SecurityProtocol::isEncrypted).orElse(true);
        notes.explain(ExposeFields.unexposedListenerComment(name, isEncrypted), LISTENERS);
      } else {
        listeners.add(
            toImportedListener(broker, access.listener(), expose, expose.isEmpty() ? name : ""));
      }
    }
    return listeners;
  }

  /** Reports an advertised address that a proxy or load balancer outside the manifests serves. */
  private void reportIfAdvertisedOutside(NodeListener listener) {
    listener
        .advertisedAddress()
        .filter(address -> !address.host().isEmpty() && !listener.isAdvertisedByPodIp())
        .filter(address ->
            OUTSIDE_HOSTS.contains(bundle.resolve(address.host(), cluster).kind()))
        .ifPresent(address -> notes.report(
            Harm.CLIENTS,
            "The listener %s no longer advertises %s, so clients cannot connect through that address. To keep external access, add a listener with expose."
                .formatted(listener.name(), Texts.shortenForDisplay(address.host())),
            LISTENERS));
  }

  /**
   * Returns the Service addresses of the brokers as {@code name:port}, excluding the ports of the
   * controller listener.
   */
  List<String> serviceAddresses() {
    return cluster.nodes().stream()
        .filter(node -> !node.isDedicatedController())
        .flatMap(node -> bundle.servicesOf(node.workload()).stream()
            .flatMap(service -> service.ports().stream()
                .filter(port -> node.listenerAt(port)
                    .filter(each -> isControllerListener(node, each))
                    .isEmpty())
                .map(port -> service.name() + ":" + port.port())))
        .distinct()
        .toList();
  }

  /**
   * Returns whether a listener is the controller listener. If {@code controller.listener.names} is
   * missing, the listener is recognized by the port in the quorum addresses, except on a
   * broker-only node.
   */
  private static boolean isControllerListener(KafkaNode node, NodeListener listener) {
    if (node.listeners().stream().anyMatch(NodeListener::isController)) {
      return listener.isController();
    }
    boolean mayBeController = node.isController() || node.roles().isEmpty();
    return mayBeController
        && Stream.of("controller.quorum.voters", "controller.quorum.bootstrap.servers")
            .flatMap(name -> node.declaredConfig().findExplicit(name).stream())
            .flatMap(option -> CommaList.split(option.text().raw()).stream())
            .anyMatch(address -> address.endsWith(":" + listener.bindAddress().port()));
  }

  /**
   * Returns whether a non-headless Service targets a listener, which indicates that clients use it.
   */
  private boolean hasClientService(KafkaNode broker, NodeListener listener) {
    return bundle.servicesOf(broker.workload()).stream()
        .filter(service -> !service.isHeadless())
        .flatMap(service -> service.ports().stream())
        .flatMap(port -> Ports.resolve(broker.workload(), port.targetPort()).stream())
        .anyMatch(port -> port == listener.bindAddress().port());
  }

  private ImportedListener toImportedListener(
      KafkaNode broker, NodeListener listener, Map<String, Object> expose, String openAccess) {
    return new ImportedListener(
        listener.name(),
        listener.bindAddress().port(),
        listener.protocol().orElse(SecurityProtocol.PLAINTEXT),
        listener.isSasl() ? broker.saslMechanisms(listener).orElse(List.of()) : List.of(),
        listener.requiresClientCertificate(),
        "",
        expose,
        openAccess);
  }

  /** Returns the {@code oauth} field, based on the settings of Kafka's built-in token validator. */
  Map<String, Object> readOAuthFields() {
    for (KafkaNode broker : cluster.brokers()) {
      for (NodeListener listener : broker.listeners()) {
        if (listener.isSasl()
            && broker.saslMechanisms(listener).orElse(List.of()).contains("OAUTHBEARER")) {
          return OAuthFields.of(
              readOAuthSetting(broker, listener, "expected.issuer"),
              readOAuthSetting(broker, listener, "expected.audience"),
              readOAuthSetting(broker, listener, "jwks.endpoint.url"),
              readOAuthSetting(broker, listener, "sub.claim.name"),
              notes);
        }
      }
    }
    return Map.of();
  }

  private static String readOAuthSetting(KafkaNode broker, NodeListener listener, String option) {
    return broker
        .declaredConfig()
        .findForListener(listener.name(), "sasl.oauthbearer." + option)
        .flatMap(NodeProperty::value)
        .orElse("")
        .strip();
  }
}
