package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.ListenerAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.NetworkPolicyEvaluator;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;

/**
 * KK5005: reports a controller port that every pod can reach. Any client of that port can change
 * the cluster's metadata.
 */
public final class ControllerOpen implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!reporter.hasAllObjectsOfKind("NetworkPolicy")
        || new NetworkPolicyEvaluator(reporter.bundle()).hasThirdPartyPolicies()) {
      return;
    }
    List<NetworkPolicy> policies = reporter.bundle().policiesOf(node.workload()).stream()
        .filter(NetworkPolicy::limitsIngress)
        .toList();
    // KK8001 warns about such a cluster, and closing this port alone would not protect it.
    boolean isCoveredByOpenListeners = policies.isEmpty()
        && !reporter.bundle().hasGeneratedKafka()
        && reporter
            .bundle()
            .clusterOf(node)
            .filter(cluster -> ListenerAccess.isOpenToAllClients(reporter.bundle(), cluster))
            .isPresent();
    for (NodeListener listener : node.listeners()) {
      int port = listener.bindAddress().port();
      boolean isOpen = policies.isEmpty()
          || policies.stream()
              .flatMap(policy -> policy.object().node().itemsAt("spec", "ingress").stream())
              .anyMatch(rule -> allowsAllPodsOnPort(rule, node.workload(), port));
      if (isOpen
          && listener.isController()
          && !HostSyntax.isLoopback(listener.bindAddress().host())) {
        reporter
            .at(
                findPortLocation(reporter.bundle(), node, port),
                "every pod of the Kubernetes cluster can connect to the controller port %s of %s"
                    .formatted(port, node.workload().quotedName()))
            .severity(isCoveredByOpenListeners ? Severity.INFO : Severity.WARNING)
            .consequence(
                "any pod can change topics, the cluster configuration and the controller quorum")
            .help(help(policies.isEmpty(), node, reporter.bundle()))
            .about(listener.name());
      }
    }
  }

  private static String help(boolean needsPolicy, KafkaNode node, ManifestModel bundle) {
    if (!needsPolicy) {
      return "allow only Kafka's pods on this port. Policies add up, so narrow the ingress rule that allows all pods. If that rule covers other ports, keep them open for the clients in a separate rule";
    }
    List<String> otherPorts = ListenerAccess.of(bundle, node).stream()
        .filter(access -> !access.listener().isController() && access.isReachableByOtherPods())
        .map(access -> Integer.toString(access.listener().bindAddress().port()))
        .toList();
    String warning =
        "add a NetworkPolicy that allows only Kafka's pods, including all brokers, on this port. Warning: a policy closes every other port of the pods that it selects. ";
    return otherPorts.isEmpty()
        ? warning + "Add ingress rules for any other traffic, such as metrics"
        : warning
            + "Add ingress rules for replication and clients (%s), and for any metrics port"
                .formatted(String.join(", ", otherPorts));
  }

  /**
   * Returns whether a NetworkPolicy ingress rule allows all pods to reach a port. Returns false for
   * port ranges, which are not evaluated.
   */
  private static boolean allowsAllPodsOnPort(YamlNode rule, Workload workload, int port) {
    List<YamlNode> ports = rule.itemsAt("ports");
    boolean isOfPort = ports.isEmpty()
        || ports.stream()
            .map(each -> each.textAt("port"))
            .anyMatch(
                each -> Ports.resolve(workload, each).filter(n -> n == port).isPresent());
    return isOfPort
        && (rule.itemsAt("from").isEmpty()
            || rule.itemsAt("from").stream().anyMatch(ControllerOpen::matchesAllPeers));
  }

  private static boolean matchesAllPeers(YamlNode peer) {
    boolean isAnyNamespace = Selector.of(peer.at("namespaceSelector")).isEmpty()
        && peer.at("namespaceSelector") != null
        && Selector.of(peer.at("podSelector")).isEmpty();
    return isAnyNamespace
        || peer.textAt("ipBlock", "cidr").endsWith("/0")
            && peer.itemsAt("ipBlock", "except").isEmpty();
  }

  private static SourceLocation findPortLocation(ManifestModel bundle, KafkaNode node, int port) {
    for (Service service : bundle.servicesOf(node.workload())) {
      for (Service.Port each : service.ports()) {
        if (each.port() == port) {
          return each.location();
        }
      }
    }
    for (YamlNode each : node.container().node().itemsAt("ports")) {
      if (each.textAt("containerPort").equals(Integer.toString(port))) {
        return each.location();
      }
    }
    return node.workload().podSpecLocation();
  }
}
