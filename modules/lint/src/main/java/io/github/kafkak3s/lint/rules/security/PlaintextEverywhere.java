package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.INFO;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.List;
import java.util.Optional;

/**
 * KK8001: reports a cluster without authentication, in which every client can read, write and
 * delete all topics.
 */
public final class PlaintextEverywhere implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (cluster.nodes().stream().allMatch(PlaintextEverywhere::isUnsecured)) {
      report(reporter.bundle(), cluster, reporter);
    }
  }

  private static boolean isUnsecured(KafkaNode node) {
    return node.declaredConfig().isComplete()
        && !node.listeners().isEmpty()
        && node.listeners().stream().allMatch(NodeListener::isPlaintext)
        && new AuthorizerSettings(node.declaredConfig()).isAbsent();
  }

  private static void report(ManifestModel bundle, KafkaCluster cluster, Reporter reporter) {
    KafkaNode node = cluster.nodes().get(0);
    List<Route> routes = Route.findAll(bundle);
    Optional<ExternalAccess> access = Optional.empty();
    for (KafkaNode each : cluster.nodes()) {
      if (access.isEmpty()) {
        access =
            ExternalAccess.findUnblockedPathsTo(bundle, routes, each).stream().findFirst();
        node = access.isPresent() ? each : node;
      }
    }
    SourceLocation location =
        node.declaredConfig().findOrDefault("listeners").orElseThrow().definitionLocation();
    if (access.isEmpty() && bundle.hasGeneratedKafka()) {
      // In a generated bundle without external access, disabling authentication is a legitimate
      // choice, so the severity is only INFO.
      reporter
          .at(
              location,
              "any pod in the Kubernetes cluster can connect to Kafka without authentication, because spec.networkPolicy.clients does not restrict access")
          .severity(INFO)
          .consequence("any pod can read, write and delete all topics")
          .help("set spec.networkPolicy.clients to the namespaces of the clients");
      return;
    }
    List<String> names = node.listeners().stream().map(NodeListener::name).toList();
    Reporter.FindingBuilder report = reporter
        .at(
            location,
            "all listeners of %s use PLAINTEXT, and no authorizer is set (listeners: %s)"
                .formatted(node.podName(), Texts.shortenForDisplay(String.join(", ", names))))
        .consequence(
            access.isPresent()
                ? "any client that can connect to the nodes can read, write and delete all topics"
                : "every pod that can connect to a listener can read, write and delete all topics")
        .help(
            "use SSL or SASL_SSL for clients, and set authorizer.class.name on brokers and controllers. Clients then need credentials and ACLs. Until then, restrict access with a NetworkPolicy");
    if (access.isPresent()) {
      report.severity(ERROR).related(access.get().location(), "the listener is exposed here");
    }
  }
}
