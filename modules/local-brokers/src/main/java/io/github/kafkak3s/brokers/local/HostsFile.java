package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.ReadinessAnalyzer;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.start.NamespaceInference;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Builds hosts file lines that emulate cluster DNS for one namespace. They cover the short and
 * qualified names of each Service, and the pod names under a headless Service.
 */
final class HostsFile {
  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final String namespace;
  private final String domain;

  HostsFile(ManifestModel bundle, KafkaCluster cluster) {
    this.bundle = bundle;
    this.cluster = cluster;
    this.namespace = cluster.namespace().isEmpty()
        ? new NamespaceInference(bundle.set().texts().values()).assumedNamespace()
        : cluster.namespace();
    this.domain = bundle.dns().domain();
  }

  /**
   * Returns the hosts file lines that all pods and clients share.
   *
   * @param address returns the IP address of a Kafka node's pod
   */
  List<String> sharedLines(List<KafkaNode> nodes, Function<KafkaNode, String> address) {
    Set<String> lines = new LinkedHashSet<>();
    for (Service service : bundle.services()) {
      for (KafkaNode node : nodes) {
        if (!node.isSelectedBy(service)
            || ReadinessAnalyzer.findServiceCausingDeadlock(node, bundle.dns())
                .equals(Optional.of(service))) {
          continue;
        }
        lines.add(address.apply(node) + " " + dnsNamesOf(service.name()));
        if (service.isHeadless() && node.workload().subdomain().equals(service.name())) {
          lines.add(address.apply(node) + " " + dnsNamesOf(node.podName() + "." + service.name()));
        }
      }
    }
    return List.copyOf(lines);
  }

  /** Returns the {@code /etc/hosts} line that Kubernetes writes for the pod's own host name. */
  String podHostNameLine(KafkaNode node, String address) {
    String service = node.workload().subdomain();
    String full = service.isEmpty()
        ? ""
        : node.podName() + "." + service + "." + namespace + ".svc." + domain + " ";
    return address + " " + full + node.podName();
  }

  /** Returns whether a host name can only be resolved by cluster DNS. */
  boolean isClusterInternal(String host) {
    return !HostSyntax.isLoopback(host)
        && (host.indexOf('.') < 0
            || bundle.dns().resolve(host, cluster.namespace()).isClusterInternal());
  }

  /**
   * Returns a message for each Service port that differs from its target port. A hosts file cannot
   * simulate such a port mapping.
   */
  List<String> unsimulatedPorts() {
    List<String> sentences = new ArrayList<>();
    for (Service service : bundle.services()) {
      for (Service.Port port : service.ports()) {
        boolean isSame = port.targetPort().equals(Integer.toString(port.port()))
            || cluster.workloads().stream()
                .filter(service::selects)
                .map(workload -> Ports.resolve(workload, port.targetPort()))
                .allMatch(Optional.of(port.port())::equals);
        if (!isSame) {
          sentences.add("port " + port.port() + " of Service " + service.name() + " ("
              + port.node().location() + "): Services are not simulated, so connect to port "
              + port.targetPort()
              + " of the pods");
        }
      }
    }
    return List.copyOf(sentences);
  }

  /** Returns the DNS names that resolve within the namespace, fully qualified name first. */
  private String dnsNamesOf(String name) {
    String inNamespace = name + "." + namespace;
    return String.join(
        " ", inNamespace + ".svc." + domain, inNamespace + ".svc", inNamespace, name);
  }
}
