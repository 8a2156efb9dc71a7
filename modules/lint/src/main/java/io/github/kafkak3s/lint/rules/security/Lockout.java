package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;

/**
 * KK8012: reports an authorizer or a list of PLAIN users that locks out the cluster's own nodes,
 * and an application whose settings do not match its user or the listeners.
 */
public final class Lockout implements LintRule {

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    // A script that adds ACLs may grant access to brokers. It cannot help controllers, because they
    // must be running before the script can run.
    boolean hasAcls = bundle.hasCommandContaining("kafka-acls", "--add");
    for (KafkaCluster cluster : bundle.clusters()) {
      for (KafkaNode node : cluster.nodes()) {
        checkAuthorizer(cluster, node, hasAcls, reporter);
      }
      new SaslPlainCredentialsCheck(cluster, reporter).check();
      new ApplicationAccessCheck(bundle, cluster, reporter).check();
    }
  }

  private static void checkAuthorizer(
      KafkaCluster cluster, KafkaNode node, boolean hasAcls, Reporter reporter) {
    Optional<NodeProperty> authorizer =
        node.declaredConfig().findExplicit(AuthorizerSettings.CLASS_NAME_PROPERTY);
    if (authorizer.isPresent()
        && authorizer.get().value().orElse("").trim().equals(AuthorizerSettings.STANDARD_AUTHORIZER)
        && deniesByDefault(node)) {
      for (PeerListener peer : PeerListener.of(node)) {
        // Check the controller listener even for a single broker. That broker has no followers to
        // authorize, but it must still be authorized to register with the controller.
        if (peer.listener().isController()) {
          String quorum = cluster.controllers().size() > 1 ? "the quorum never forms, and " : "";
          checkPeerIsSuperUser(
              cluster, peer, authorizer.get(), quorum + "no broker can register", reporter);
        } else if (!hasAcls && cluster.brokers().size() > 1) {
          String isr =
              "followers cannot fetch, so the ISR of every partition shrinks to the leader";
          checkPeerIsSuperUser(cluster, peer, authorizer.get(), isr, reporter);
        }
      }
    }
  }

  private static boolean deniesByDefault(KafkaNode node) {
    return !node.usesZooKeeper()
        && node.declaredConfig().isDefinitelyUnset("principal.builder.class")
        && (node.declaredConfig().isDefinitelyUnset(AuthorizerSettings.ALLOW_EVERYONE_PROPERTY)
            || node.declaredConfig()
                .booleanValue(AuthorizerSettings.ALLOW_EVERYONE_PROPERTY)
                .equals(Optional.of(false)));
  }

  private static void checkPeerIsSuperUser(
      KafkaCluster cluster,
      PeerListener peer,
      NodeProperty authorizer,
      String consequence,
      Reporter reporter) {
    Optional<List<String>> known =
        new AuthorizerSettings(peer.node().declaredConfig()).superUsers();
    if (peer.listener().protocol().isEmpty() || known.isEmpty()) {
      return;
    }
    List<String> users = known.get();
    Optional<String> principal = peer.principal(reporter.bundle());
    boolean isMissingName = peer.usesDistinguishedNamePrincipal()
        && users.stream().noneMatch(user -> user.indexOf('=') >= 0);
    boolean isDenied =
        principal.map(user -> !users.contains(user)).orElse(users.isEmpty() || isMissingName);
    if (isDenied) {
      String name = principal
          .map(Texts::shortenForDisplay)
          .orElse(
              isMissingName ? "the distinguished name of their certificates" : "their principal");
      reporter
          .at(
              peer.node()
                  .declaredConfig()
                  .findExplicit(AuthorizerSettings.SUPER_USERS_PROPERTY)
                  .orElse(authorizer)
                  .definitionLocation(),
              ("brokers or controllers connect to the listener %3$s (%4$s) of %2$s, but super.users does not contain %1$s")
                  .formatted(
                      name,
                      peer.node().podName(),
                      peer.listener().name(),
                      peer.listener().protocol().get()))
          .impact(peer.listener().isController() ? Impact.CANNOT_RUN : Impact.CANNOT_REPLICATE)
          .consequence(consequence)
          .help(
              principal.equals(Optional.of(AuthorizerSettings.USER_PREFIX))
                  ? "set commonName in the certificate, because it has no subject. Then add User:CN=<commonName> to super.users"
                  : AccessAdvice.makeNodesSuperUsers(reporter.bundle(), cluster))
          .related(authorizer.keyLocation(), "the authorizer");
    }
  }
}
