package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.references.BrokerAddress;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.NetworkPolicyEvaluator;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * KK5014: reports NetworkPolicies that block Kafka's traffic. K3s enforces NetworkPolicies, so a
 * selected pod accepts only explicitly allowed traffic.
 */
public final class NetworkPolicyBlocks implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    if (bundle.policies().isEmpty()) {
      return;
    }
    NetworkPolicyEvaluator view = new NetworkPolicyEvaluator(bundle);
    for (KafkaCluster cluster : bundle.clusters()) {
      checkPeerTraffic(view, cluster, reporter);
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      Optional<NetworkPolicyEvaluator.PolicyDenial> block = view.findDnsDenial(node.workload());
      Optional<String> needed =
          block.isPresent() ? PodDns.findHostRequiringClusterDns(bundle, node) : Optional.empty();
      if (needed.isPresent()) {
        reportBlockedDns(
                reporter,
                block.get(),
                node.workload(),
                needed.get(),
                node.workload().replicas() > 1
                    ? "the pods cannot resolve each other's names, so no quorum forms"
                    : "the broker cannot resolve its controller's name, and exits after a minute")
            .impact(Impact.CANNOT_RUN);
      }
      if (reporter.hasAllObjectsOfKind("NetworkPolicy") && node.isBroker()) {
        checkClientListenersReachable(view, node, reporter);
      }
    }
    for (Workload client : bundle.workloads()) {
      if (bundle.nodesOf(client).isEmpty()) {
        checkClientTraffic(view, client, reporter);
      }
    }
    new EgressCheck(view, reporter).check();
    for (ScrapedPort port : ScrapedPort.all(bundle)) {
      Optional<NetworkPolicyEvaluator.PolicyDenial> block =
          view.findDenialForOtherPods(port.workload(), port.number());
      if (block.isPresent()) {
        reportBlockedScrape(block.get().policy(), port, bundle.context().isGenerated(), reporter);
      }
    }
  }

  /** Checks that a client workload in the bundle can reach its brokers and the cluster DNS. */
  private static void checkClientTraffic(
      NetworkPolicyEvaluator view, Workload client, Reporter reporter) {
    String consequence = "the pods cannot connect to Kafka";
    List<BootstrapConnection> uses = BootstrapConnection.findAll(view.bundle(), client);
    for (BootstrapConnection use : uses) {
      view.findDenial(client, use.target(), use.port())
          .map(block -> reportBlockedTraffic(
              reporter, block, client, use.target(), "port %s".formatted(use.port()), consequence))
          .filter(finding -> mayBeMeantForAnotherWorkload(view, use))
          .ifPresent(NetworkPolicyBlocks::markAsPossibleClient);
    }
    if (!uses.isEmpty()) {
      view.findDnsDenial(client)
          .map(block -> reportBlockedDns(reporter, block, client, uses.get(0).host(), consequence))
          .filter(finding -> mayBeMeantForAnotherWorkload(view, uses.get(0)))
          .ifPresent(NetworkPolicyBlocks::markAsPossibleClient);
    }
  }

  /** Returns whether an imported address is also read by a workload that the policies admit. */
  private static boolean mayBeMeantForAnotherWorkload(
      NetworkPolicyEvaluator view, BootstrapConnection use) {
    ManifestModel bundle = view.bundle();
    return use.importedAddress().isPresent()
        && bundle.workloads().stream()
            .filter(other -> bundle.nodesOf(other).isEmpty())
            .filter(other -> view.findDenial(other, use.target(), use.port()).isEmpty()
                && view.findDnsDenial(other).isEmpty())
            .flatMap(other -> BrokerAddress.findBootstrapServers(bundle, other).stream())
            .anyMatch(address ->
                address.node().location().equals(use.importedAddress().get()));
  }

  private static void markAsPossibleClient(Reporter.FindingBuilder finding) {
    finding
        .severity(Severity.WARNING)
        .impact(Impact.OTHER)
        .consequence(
            "the pods cannot connect to Kafka. They get its address from a shared ConfigMap, so they may not be clients")
        .help(
            "allow this connection only if these pods use Kafka. Otherwise, move the address to a ConfigMap that only clients read");
  }

  private static void reportBlockedScrape(
      NetworkPolicy policy, ScrapedPort port, boolean isGenerated, Reporter reporter) {
    reporter
        .at(
            policy.object(),
            policy.object().keyLocationOf("spec", "ingress"),
            "%s blocks port %s of %s, which %s"
                .formatted(
                    policy.object().quotedName(),
                    port.number(),
                    port.workload().quotedName(),
                    port.scraper()))
        .markLatent()
        .impact(Impact.OTHER)
        .consequence("Prometheus gets \"connection refused\" and shows the target as down")
        .help(
            isGenerated
                ? "set spec.metrics.jmxPort: %s in kafka.yaml to open the port"
                    .formatted(port.number())
                : "add an ingress rule or a NetworkPolicy that allows the namespace of "
                    + "Prometheus on this port")
        .related(port.location(), "the scrape configuration");
  }

  /**
   * Reports a broker listener that is blocked for all clients. The inter-broker listener may be
   * blocked as long as another listener is open.
   */
  private static void checkClientListenersReachable(
      NetworkPolicyEvaluator view, KafkaNode node, Reporter reporter) {
    int open = 0;
    NodeListener closed = null;
    for (NodeListener listener : node.listeners()) {
      if (isInVoterList(node, listener)) {
        return;
      }
      if (!listener.isController()
          && !HostSyntax.isLoopback(listener.bindAddress().host())) {
        if (view.findDenialForOtherPods(node.workload(), listener.bindAddress().port())
            .isEmpty()) {
          open++;
        } else if (closed == null || node.isInterBrokerListener(closed)) {
          closed = listener;
        }
      }
    }
    if (closed != null && (open == 0 || isExposedToClients(view.bundle(), node, closed))) {
      NetworkPolicy policy = view.findDenialForOtherPods(
              node.workload(), closed.bindAddress().port())
          .orElseThrow()
          .policy();
      reporter
          .at(
              policy.object(),
              policy.object().keyLocationOf("spec", "ingress"),
              "%s blocks all clients from the listener %s of %s on port %s"
                  .formatted(
                      policy.object().quotedName(),
                      closed.name(),
                      node.workload().quotedName(),
                      closed.bindAddress().port()))
          .consequence("clients get \"connection refused\", although every probe passes")
          .help("add an ingress rule that allows this port from the clients' namespaces");
    }
  }

  /**
   * Returns whether a listener's port appears in the voter list, although the listener is not a
   * controller listener.
   */
  private static boolean isInVoterList(KafkaNode node, NodeListener listener) {
    return !listener.isController()
        && node.voterList().stream()
            .anyMatch(voter -> voter.port() == listener.bindAddress().port());
  }

  /** Returns whether a listener is exposed by a Service and is not the inter-broker listener. */
  private static boolean isExposedToClients(
      ManifestModel bundle, KafkaNode node, NodeListener listener) {
    return !node.isInterBrokerListener(listener)
        && bundle.servicesOf(node.workload()).stream()
            .flatMap(service -> service.ports().stream())
            .anyMatch(port -> node.listenerAt(port).equals(Optional.of(listener)));
  }

  private static void checkPeerTraffic(
      NetworkPolicyEvaluator view, KafkaCluster cluster, Reporter reporter) {
    Map<Workload, Integer> nodes = countPodsByWorkload(cluster.nodes());
    Map<Workload, Integer> brokers = countPodsByWorkload(cluster.brokers());
    Set<String> seen = new HashSet<>();
    for (KafkaNode target : cluster.nodes()) {
      for (NodeListener listener : target.listeners()) {
        int port = listener.bindAddress().port();
        Map<Workload, Integer> sources = listener.isController() ? nodes : brokers;
        if (target.isInterNodeListener(listener)
            && seen.add(target.workload().object().location() + " " + port)) {
          for (Map.Entry<Workload, Integer> source : sources.entrySet()) {
            boolean isAlone = source.getKey().equals(target.workload()) && source.getValue() == 1;
            Optional<NetworkPolicyEvaluator.PolicyDenial> block = isAlone
                ? Optional.empty()
                : view.findDenial(source.getKey(), target.workload(), port);
            if (block.isPresent()) {
              reportBlockedTraffic(
                      reporter,
                      block.get(),
                      source.getKey(),
                      target.workload(),
                      "the listener %s on port %s".formatted(listener.name(), port),
                      listener.isController()
                          ? "no quorum forms, or brokers cannot register"
                          : "followers cannot fetch, so the ISR shrinks to the leader and writes with acks=all fail")
                  .impact(listener.isController() ? Impact.CANNOT_RUN : Impact.CANNOT_REPLICATE);
              break;
            }
          }
        }
      }
    }
  }

  private static Map<Workload, Integer> countPodsByWorkload(List<KafkaNode> nodes) {
    Map<Workload, Integer> pods = new LinkedHashMap<>();
    for (KafkaNode node : nodes) {
      pods.put(node.workload(), pods.getOrDefault(node.workload(), 0) + 1);
    }
    return pods;
  }

  private static Reporter.FindingBuilder reportBlockedTraffic(
      Reporter reporter,
      NetworkPolicyEvaluator.PolicyDenial block,
      Workload source,
      Workload target,
      String traffic,
      String consequence) {
    return reporter
        .at(
            block.policy().object(),
            block.policy().object().keyLocationOf("spec", block.direction()),
            "%s blocks the pods of %s from reaching %s of %s"
                .formatted(
                    block.policy().object().quotedName(),
                    source.object().quotedName(),
                    traffic,
                    target.object().quotedName()))
        .affectsKafka()
        .consequence(consequence)
        .help("add a rule for these pods and this port to spec." + block.direction());
  }

  private static Reporter.FindingBuilder reportBlockedDns(
      Reporter reporter,
      NetworkPolicyEvaluator.PolicyDenial block,
      Workload workload,
      String name,
      String consequence) {
    return reporter
        .at(
            block.policy().object(),
            block.policy().object().keyLocationOf("spec", "egress"),
            "%s blocks the pods of %s from reaching the cluster DNS, which they need to resolve %s"
                .formatted(block.policy().object().quotedName(), workload.quotedName(), name))
        .affectsKafka()
        .consequence(consequence)
        .help("allow egress to UDP and TCP port 53 in the namespace kube-system");
  }
}
