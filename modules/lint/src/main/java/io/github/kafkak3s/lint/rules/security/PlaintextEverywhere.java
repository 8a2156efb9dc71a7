package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ListenerAccess;
import io.github.kafkak3s.manifests.StrimziModel;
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
  private static final String HELP = "require authentication on every listener, "
      + AccessAdvice.METHODS
      + ". Then set authorizer.class.name on brokers and controllers, with their principals in super.users. Warning: clients then need credentials and ACLs. In a running cluster, add the secured listeners beside the old ones, and move the clients and the Kafka nodes to them first";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    List<ListenerAccess> open = ListenerAccess.of(reporter.bundle(), cluster).stream()
        .filter(access -> access.hasGap(ListenerAccess.Gap.NO_AUTHORIZER))
        .toList();
    for (ListenerAccess access : open) {
      Optional<ExternalAccess> path = access.findExternalPath();
      if (path.isPresent()) {
        report(access, reporter)
            .severity(AccessAdvice.severityOf(path.get(), reporter.bundle()))
            .consequence(
                "any client that can connect to the nodes can read, write and delete all topics")
            .related(path.get().location(), "the listener is exposed here");
        return;
      }
    }
    if (open.isEmpty() || !ListenerAccess.isOpenToAllClients(reporter.bundle(), cluster)) {
      return;
    }
    if (reporter.bundle().hasGeneratedKafka()) {
      // In a generated bundle without external access, disabling authentication is a legitimate
      // choice, so the severity is only INFO.
      reporter
          .at(
              locationOfListeners(open.get(0).node()),
              "any pod in the Kubernetes cluster can connect to Kafka without authentication, because spec.networkPolicy.clients does not restrict access")
          .severity(Severity.INFO)
          .consequence("any pod can read, write and delete all topics")
          .help("set spec.networkPolicy.clients to the namespaces of the clients");
    } else {
      report(open.get(0), reporter)
          .consequence(
              "every pod that can connect to a listener can read, write and delete all topics");
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    StrimziListenerCheck.report(cluster, ListenerAccess.Gap.NO_AUTHORIZER, reporter);
  }

  private static Reporter.FindingBuilder report(ListenerAccess access, Reporter reporter) {
    return reporter.at(locationOfListeners(access.node()), describe(access)).help(HELP);
  }

  private static String describe(ListenerAccess access) {
    KafkaNode node = access.node();
    if (node.listeners().stream().allMatch(NodeListener::isPlaintext)) {
      List<String> names = node.listeners().stream().map(NodeListener::name).toList();
      return "all listeners of %s use PLAINTEXT, and no authorizer is set (listeners: %s)"
          .formatted(node.podName(), Texts.shortenForDisplay(String.join(", ", names)));
    }
    return "the listener %s of %s requires neither SASL nor a client certificate, and no authorizer is set"
        .formatted(access.listener().name(), node.podName());
  }

  private static SourceLocation locationOfListeners(KafkaNode node) {
    return node.declaredConfig().findOrDefault("listeners").orElseThrow().definitionLocation();
  }
}
