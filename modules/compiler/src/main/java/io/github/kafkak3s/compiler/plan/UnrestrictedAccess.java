package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.cluster.SecurityOptions;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** The users and listeners of a bundle to which ACLs do not apply. */
final class UnrestrictedAccess {
  private final boolean hasCertificates;
  private final Set<String> superUsers = new HashSet<>();
  private final Set<String> openListeners = new TreeSet<>();
  private boolean hasAuthorizer = true;

  UnrestrictedAccess(IndexedBundle bundle) {
    hasCertificates = bundle.desiredState().has(Kind.LOGIN, "mutual-tls");
    for (KafkaNode node : bundle.nodes().values()) {
      AuthorizerSettings authorizer = new AuthorizerSettings(node.declaredConfig());
      authorizer.superUsers().ifPresent(superUsers::addAll);
      hasAuthorizer &= !authorizer.isAbsent();
      if (authorizer.allowsAnonymousAccess()) {
        node.listeners().stream()
            .filter(listener -> !listener.isSasl() && !listener.requiresClientCertificate())
            .forEach(listener -> openListeners.add(listener.name()));
      }
    }
  }

  boolean hasAuthorizer() {
    return hasAuthorizer;
  }

  /** Returns the names of the listeners that bypass the authorizer. */
  Set<String> openListeners() {
    return openListeners;
  }

  boolean isSuperUser(String user) {
    return superUsers.contains(SecurityOptions.principalOf(user, hasCertificates));
  }

  boolean hasBrokerCertificate(String user) {
    return hasCertificates && isSuperUser(user);
  }
}
