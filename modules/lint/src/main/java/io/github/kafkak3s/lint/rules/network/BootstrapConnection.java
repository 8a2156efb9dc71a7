package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.rules.references.BrokerAddress;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A broker port that another workload in the bundle connects to. Such connections are detected from
 * addresses in that workload's environment, command or ConfigMap.
 *
 * @param target the workload that runs the brokers
 * @param port the container port
 * @param host the host name in the client's configuration
 * @param importedAddress the location of the address, if the workload merely imports the whole
 *     ConfigMap that contains it
 */
record BootstrapConnection(
    Workload target, int port, String host, Optional<SourceLocation> importedAddress) {
  /** Returns the distinct broker ports that a workload connects to. */
  static List<BootstrapConnection> findAll(ManifestModel bundle, Workload client) {
    List<BootstrapConnection> uses = new ArrayList<>();
    List<BrokerAddress> addresses = new ArrayList<>(BrokerAddress.findAllHostPorts(client));
    addresses.addAll(BrokerAddress.findBootstrapServers(bundle, client));
    for (BrokerAddress address : addresses) {
      ResolvedHost host = bundle.dns().resolve(address.host(), client);
      for (KafkaNode node : bundle.firstNodePerWorkload()) {
        host.findTargetPort(node.workload(), address.port())
            .filter(port -> node.listenerAt(port).isPresent())
            .filter(port -> uses.stream()
                .noneMatch(use -> use.port == port && use.target.equals(node.workload())))
            .ifPresent(port -> uses.add(new BootstrapConnection(
                node.workload(), port, address.host(), locationIfImported(address, client))));
      }
    }
    return List.copyOf(uses);
  }

  private static Optional<SourceLocation> locationIfImported(
      BrokerAddress address, Workload client) {
    boolean isImported = address.use() == BrokerAddress.Usage.CONFIG_MAP
        && ObjectReference.findAllIn(client).stream()
            .flatMap(reference -> reference.key().stream())
            .noneMatch(key -> address.node().pointer().endsWith("/" + key));
    return isImported ? Optional.of(address.node().location()) : Optional.empty();
  }
}
