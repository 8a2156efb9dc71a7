package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziListener;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import io.github.kafkak3s.operations.importer.comparison.StrimziFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Carries over the network restrictions of listeners. kafka.yaml has one list of clients for all
 * internal listeners, and cannot restrict an external listener, so the result can be stricter than
 * the source.
 */
final class NetworkRestrictions {
  private static final String NAMESPACE_LABEL = "kubernetes.io/metadata.name";
  private static final String ALL_ADDRESSES = "0.0.0.0/0";
  private static final String SOURCE_RANGES = "loadBalancerSourceRanges";

  /** The NetworkPolicy peers of the ports that do not admit all clients. */
  private final Map<Integer, List<YamlNode>> peersByPort = new TreeMap<>();

  private final Set<Integer> portsWithSourceRanges = new HashSet<>();

  private NetworkRestrictions() {}

  static NetworkRestrictions of(StrimziCluster cluster) {
    NetworkRestrictions restrictions = new NetworkRestrictions();
    for (YamlNode listener : cluster.spec().itemsAt("listeners")) {
      int port = StrimziFacts.readListener(listener).port();
      if (new StrimziListener(listener).restrictsPeers()) {
        restrictions.peersByPort.put(port, listener.itemsAt("networkPolicyPeers"));
      }
      restrictions.addSourceRanges(port, listener.textsAt("configuration", SOURCE_RANGES));
    }
    return restrictions;
  }

  static NetworkRestrictions of(
      ManifestModel bundle, Workload brokers, List<ImportedListener> listeners) {
    NetworkRestrictions restrictions = new NetworkRestrictions();
    List<NetworkPolicy> policies =
        bundle.policiesOf(brokers).stream().filter(NetworkPolicy::limitsIngress).toList();
    for (ImportedListener listener : listeners) {
      List<List<YamlNode>> peers = policies.stream()
          .flatMap(policy -> policy.object().node().itemsAt("spec", "ingress").stream())
          .filter(rule -> appliesToPort(rule, brokers, listener.port()))
          .map(rule -> rule.itemsAt("from"))
          .toList();
      if (!policies.isEmpty() && peers.stream().noneMatch(NetworkPolicy::admitsAllAddresses)) {
        restrictions.peersByPort.put(
            listener.port(), peers.stream().flatMap(List::stream).toList());
      }
      bundle
          .servicesOf(brokers)
          .forEach(service -> restrictions.addSourceRanges(
              listener.port(), service.object().node().textsAt("spec", SOURCE_RANGES)));
    }
    return restrictions;
  }

  private static boolean appliesToPort(YamlNode rule, Workload brokers, int port) {
    return rule.itemsAt("ports").isEmpty()
        || rule.itemsAt("ports").stream().anyMatch(entry -> {
          int last = Digits.parseOrMinusOne(entry.textAt("endPort"), 5);
          return entry.at("port") == null
              || Ports.resolve(brokers, entry.textAt("port"))
                  .filter(first -> first <= port && port <= Math.max(first, last))
                  .isPresent();
        });
  }

  private void addSourceRanges(int port, List<String> ranges) {
    if (!ranges.isEmpty() && !ranges.contains(ALL_ADDRESSES)) {
      portsWithSourceRanges.add(port);
    }
  }

  /**
   * Adds the {@code networkPolicy} field, and returns the listeners without the restricted external
   * listeners.
   */
  List<ImportedListener> apply(
      List<ImportedListener> candidates,
      String namespace,
      Map<String, Object> fields,
      Notes notes) {
    List<ImportedListener> listeners = new ArrayList<>();
    for (ImportedListener listener : candidates) {
      if (isExternalAndRestricted(listener)) {
        notes.explain(
            "Left out: the external listener %s, which admitted only some addresses. With expose, all addresses could connect."
                .formatted(listener.name()),
            List.of("spec", "listeners"));
      } else {
        listeners.add(listener);
      }
    }
    List<List<Map<String, Object>>> clientsPerPort = new ArrayList<>();
    peersByPort.forEach((port, peers) -> {
      boolean isImported =
          listeners.isEmpty() || listeners.stream().anyMatch(listener -> listener.port() == port);
      if (isImported && peers.stream().noneMatch(NetworkRestrictions::selectsAllPods)) {
        clientsPerPort.add(peers.stream()
            .flatMap(peer -> toClient(peer, namespace).stream())
            .distinct()
            .toList());
      }
    });
    if (!clientsPerPort.isEmpty()) {
      List<Map<String, Object>> clients = new ArrayList<>(clientsPerPort.get(0));
      clientsPerPort.forEach(clients::retainAll);
      if (clients.isEmpty()) {
        // kafka.yaml rejects an empty list, so select a label that no pod has yet.
        clients.add(new TreeMap<>(
            Map.of("namespace", namespace, "podLabels", Map.of("allowed-kafka-client", "true"))));
      }
      fields.put("networkPolicy", Map.of("clients", clients));
      notes.report(
          Harm.CLIENTS,
          "networkPolicy.clients has only the pods that every old listener admitted by namespace name and pod labels. Add any other clients, or they cannot connect.",
          List.of("spec", "networkPolicy"));
    }
    return listeners;
  }

  private boolean isExternalAndRestricted(ImportedListener listener) {
    boolean isExternal =
        !listener.expose().isEmpty() || !listener.unsupportedAccess().isEmpty();
    return isExternal
        && (peersByPort.containsKey(listener.port())
            || portsWithSourceRanges.contains(listener.port()));
  }

  private static boolean selectsAllPods(YamlNode peer) {
    return peer.at("namespaceSelector") instanceof YamlMap namespaces
        && Selector.of(namespaces).isEmpty()
        && Selector.of(peer.at("podSelector")).isEmpty();
  }

  /**
   * Converts a peer to an entry of {@code networkPolicy.clients}, or returns empty if no entry is
   * equivalent.
   */
  private static Optional<Map<String, Object>> toClient(YamlNode peer, String ownNamespace) {
    Map<String, String> namespaceLabels = peer.at("namespaceSelector") == null
        ? Map.of(NAMESPACE_LABEL, ownNamespace)
        : K8sObject.toStringMap(peer.at("namespaceSelector", "matchLabels"));
    boolean hasExpressions = peer.entriesAt().stream()
        .anyMatch(selector -> !selector.value().itemsAt("matchExpressions").isEmpty());
    if (hasExpressions
        || peer.at("ipBlock") != null
        || !namespaceLabels.keySet().equals(Set.of(NAMESPACE_LABEL))) {
      return Optional.empty();
    }
    Map<String, Object> client =
        new LinkedHashMap<>(Map.of("namespace", namespaceLabels.get(NAMESPACE_LABEL)));
    Map<String, String> podLabels = K8sObject.toStringMap(peer.at("podSelector", "matchLabels"));
    if (!podLabels.isEmpty()) {
      client.put("podLabels", podLabels);
    }
    return Optional.of(client);
  }
}
