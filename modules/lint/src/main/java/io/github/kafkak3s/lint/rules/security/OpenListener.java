package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.List;
import java.util.Optional;

/**
 * KK8020: reports a PLAINTEXT listener that lets clients bypass the authentication of another
 * listener.
 */
public final class OpenListener implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<Route> routes = Route.findAll(bundle);
    for (KafkaNode node : bundle.nodes()) {
      Optional<NodeListener> secured = findSecuredListener(node);
      if (node.isBroker() && secured.isPresent() && !mayRestrictAnonymousClients(node)) {
        for (NodeListener listener : node.listeners()) {
          if (!listener.isController()
              && listener.isPlaintext()
              && !HostSyntax.isLoopback(listener.bindAddress().host())) {
            Optional<ExternalAccess> access =
                ExternalAccess.findUnblockedPathsTo(bundle, routes, node).stream()
                    .filter(way -> way.listener().equals(listener))
                    .findFirst();
            checkPlaintextListener(access, node, listener, secured.get(), reporter);
          }
        }
      }
    }
  }

  /** Returns the first client listener with TLS or SASL. */
  private static Optional<NodeListener> findSecuredListener(KafkaNode node) {
    return node.listeners().stream()
        .filter(listener -> !listener.isController() && listener.isSecured())
        .findFirst();
  }

  /** Returns whether ACLs may apply to unauthenticated clients. */
  private static boolean mayRestrictAnonymousClients(KafkaNode node) {
    AuthorizerSettings authorizer = new AuthorizerSettings(node.declaredConfig());
    return !authorizer.isAbsent() && !authorizer.allowsAnonymousAccess();
  }

  private static void checkPlaintextListener(
      Optional<ExternalAccess> access,
      KafkaNode node,
      NodeListener plaintextListener,
      NodeListener securedListener,
      Reporter reporter) {
    // Do not report an inter-broker listener without external access, because a NetworkPolicy
    // should keep clients away from it (see KK5005).
    boolean isForPeers = node.isInterBrokerListener(plaintextListener);
    if (access.isEmpty() && isForPeers) {
      return;
    }
    Reporter.FindingBuilder report = reporter
        .at(
            node.declaredConfig().findOrDefault("listeners").orElseThrow().definitionLocation(),
            "the listener %s of %s is PLAINTEXT, but the listener %s is %s"
                .formatted(
                    plaintextListener.name(),
                    node.podName(),
                    securedListener.name(),
                    securedListener.protocol().orElseThrow()))
        .about(plaintextListener.name())
        .consequence(
            "clients can connect to port %s without authentication, which bypasses the security of the listener %s"
                .formatted(plaintextListener.bindAddress().port(), securedListener.name()))
        .help(
            "secure this listener with SASL_SSL or SSL. Alternatively, remove it or bind it to localhost. Move its clients to a secured listener first, because they lose access");
    access.ifPresent(
        way -> report.severity(ERROR).related(way.location(), "the listener is exposed here"));
  }
}
