package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.Authorizer;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import java.util.List;
import java.util.Optional;

/**
 * KK8012: reports an authorizer or a list of PLAIN users that locks out the cluster's own nodes.
 */
public final class Lockout implements LintRule {
  private static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    // A script that adds ACLs may grant access to brokers. It cannot help controllers, because they
    // must be running before the script can run.
    boolean hasAcls = bundle.hasScriptWith("kafka-acls", "--add");
    for (KafkaCluster cluster : bundle.clusters()) {
      for (KafkaNode node : cluster.nodes()) {
        check(cluster, node, hasAcls, reporter);
      }
      new PlaintextInterBroker(cluster, reporter).check();
    }
  }

  private static void check(
      KafkaCluster cluster, KafkaNode node, boolean hasAcls, Reporter reporter) {
    Optional<NodeOption> authorizer = node.declared().findExplicit(Authorizer.CLASS_NAME_PROPERTY);
    if (authorizer.isPresent()
        && authorizer.get().value().orElse("").trim().equals(STANDARD)
        && deniesByDefault(node)) {
      for (PeerListener peer : PeerListener.of(node)) {
        // Check the controller listener even for a single broker. That broker has no followers to
        // authorize, but it must still be authorized to register with the controller.
        if (peer.listener().isController()) {
          String quorum = cluster.controllers().size() > 1 ? "the quorum never forms, and " : "";
          check(peer, authorizer.get(), quorum + "no broker can register", reporter);
        } else if (!hasAcls && cluster.brokers().size() > 1) {
          String isr = "followers cannot fetch: the ISR of every partition shrinks to the leader";
          check(peer, authorizer.get(), isr, reporter);
        }
      }
    }
  }

  private static boolean deniesByDefault(KafkaNode node) {
    return !node.isZooKeeper()
        && node.declared().lacks("principal.builder.class")
        && (node.declared().lacks(Authorizer.ALLOW_EVERYONE_PROPERTY)
            || node.declared().flag(Authorizer.ALLOW_EVERYONE_PROPERTY).equals(Optional.of(false)));
  }

  private static void check(
      PeerListener peer, NodeOption authorizer, String consequence, Reporter reporter) {
    Optional<List<String>> known = new Authorizer(peer.node().declared()).superUsers();
    if (peer.listener().protocol().isEmpty() || known.isEmpty()) {
      return;
    }
    List<String> users = known.get();
    Optional<String> principal = peer.principal(reporter.bundle());
    boolean isMissingName =
        peer.isDistinguishedName() && users.stream().noneMatch(user -> user.indexOf('=') >= 0);
    boolean isDenied =
        principal.map(user -> !users.contains(user)).orElse(users.isEmpty() || isMissingName);
    if (isDenied) {
      String name = principal
          .map(Texts::shortenForDisplay)
          .orElse(
              isMissingName
                  ? "the distinguished name of the peers' certificates"
                  : "the principal of the peers");
      reporter
          .at(
              peer.node()
                  .declared()
                  .findExplicit(Authorizer.SUPER_USERS)
                  .orElse(authorizer)
                  .definitionPlace(),
              ("super.users of %2$s does not contain %1$s, the principal of brokers or "
                      + "controllers on the listener %3$s (%4$s)")
                  .formatted(
                      name,
                      peer.node().podName(),
                      peer.listener().name(),
                      peer.listener().protocol().get()))
          .impact(peer.listener().isController() ? Impact.CANNOT_RUN : Impact.CANNOT_REPLICATE)
          .consequence(consequence)
          .help(
              principal.equals(Optional.of(Authorizer.USER_PREFIX))
                  ? "set commonName in the certificate, which has no subject, and add"
                      + " User:CN=<commonName> to super.users"
                  : "add the principals of brokers and controllers to super.users, separated by "
                      + "semicolons")
          .related(authorizer.keyPlace(), "the authorizer");
    }
  }
}
