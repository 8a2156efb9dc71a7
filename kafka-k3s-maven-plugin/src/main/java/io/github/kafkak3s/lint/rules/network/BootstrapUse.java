package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.lint.rules.references.BrokerAddress;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;

/**
 * A broker port that another workload in the bundle connects to. Such connections are detected from
 * addresses in that workload's environment, command or ConfigMap.
 *
 * @param target the workload that runs the brokers
 * @param port the container port
 * @param host the host name in the client's configuration
 */
record BootstrapUse(Workload target, int port, String host) {
  /** Returns the distinct broker ports that a workload connects to. */
  static List<BootstrapUse> of(ManifestModel bundle, Workload client) {
    List<BootstrapUse> uses = new ArrayList<>();
    List<BrokerAddress> addresses = new ArrayList<>(BrokerAddress.findAllHostPorts(client));
    addresses.addAll(BrokerAddress.of(bundle, client));
    for (BrokerAddress address : addresses) {
      ResolvedHost host = bundle.dns().resolve(address.host(), client);
      for (KafkaNode node : bundle.firstNodes()) {
        host.portOf(node.workload(), address.port())
            .filter(port -> node.listenerAt(port).isPresent())
            .filter(port -> uses.stream()
                .noneMatch(use -> use.port == port && use.target.equals(node.workload())))
            .ifPresent(port -> uses.add(new BootstrapUse(node.workload(), port, address.host())));
      }
    }
    return List.copyOf(uses);
  }
}
