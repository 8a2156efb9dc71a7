package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.kafka.ParsedJaasConfig.LoginModuleEntry;
import io.github.kafkak3s.core.kafka.PrincipalRules;
import io.github.kafkak3s.lint.rules.network.NodeCertificates;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.JaasSource;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.SslClientAuth;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A listener that other Kafka nodes connect to, which is either a controller listener or the
 * inter-broker listener.
 */
record PeerListener(KafkaNode node, NodeListener listener) {
  /**
   * Returns a node's controller and inter-broker listeners, or an empty list if its configuration
   * is not fully known.
   */
  static List<PeerListener> of(KafkaNode node) {
    return node.listeners().stream()
        .filter(
            listener -> node.declaredConfig().isComplete() && node.isInterNodeListener(listener))
        .map(listener -> new PeerListener(node, listener))
        .toList();
  }

  /**
   * Returns the property that sets the SASL mechanism with which other Kafka nodes connect, if it
   * is set and its value is known.
   */
  Optional<NodeProperty> saslMechanismProperty() {
    return node.declaredConfig()
        .findExplicit(
            listener.isController()
                ? "sasl.mechanism.controller.protocol"
                : "sasl.mechanism.inter.broker.protocol")
        .filter(fact -> fact.value().isPresent());
  }

  /**
   * Returns the principal as which other Kafka nodes authenticate on this listener, such as
   * {@code User:kafka}. Returns empty if the principal depends on Kerberos, an unknown file or a
   * certificate outside the bundle.
   */
  Optional<String> principal(ManifestModel bundle) {
    if (isAnonymous()) {
      return Optional.of(AuthorizerSettings.ANONYMOUS_PRINCIPAL);
    }
    return listener.isSasl()
        ? saslMechanismProperty()
            .flatMap(NodeProperty::value)
            .flatMap(mechanism -> JaasSource.of(node, listener, mechanism.trim()))
            .flatMap(login -> login.modules(listener).stream().findFirst())
            .flatMap(LoginModuleEntry::username)
            .map(name -> AuthorizerSettings.USER_PREFIX + name)
        : certificatePrincipal(bundle);
  }

  /**
   * Returns whether the principal of a connecting Kafka node is the distinguished name of its
   * certificate, such as {@code User:CN=kafka,O=example}. Such a principal always contains an
   * equals sign.
   */
  boolean usesDistinguishedNamePrincipal() {
    String rules = "ssl.principal.mapping.rules";
    return listener.isEncrypted()
        && !listener.isSasl()
        && requestsClientCertificates()
        && node.declaredConfig().isDefinitelyUnset(rules)
        && node.declaredConfig().isDefinitelyUnset(listener.prefixedPropertyName(rules));
  }

  /**
   * Returns the principal that this listener derives from the node's certificates, if they all map
   * to the same name.
   */
  private Optional<String> certificatePrincipal(ManifestModel bundle) {
    Optional<PrincipalRules> rules = node.declaredConfig()
        .findForListener(listener.name(), "ssl.principal.mapping.rules")
        .flatMap(NodeProperty::value)
        .map(PrincipalRules::new);
    Set<Optional<String>> names = new HashSet<>();
    for (K8sObject certificate : NodeCertificates.findKeyStoreCertificates(bundle, node)) {
      names.add(NodeCertificates.parseSubject(certificate)
          .flatMap(subject -> rules.flatMap(each -> each.principalNameOf(subject)))
          .filter(name -> name.chars().noneMatch(c -> "\0${<@".indexOf(c) >= 0)));
    }
    return names.size() == 1
        ? names.iterator().next().map(name -> AuthorizerSettings.USER_PREFIX + name)
        : Optional.empty();
  }

  /** Returns whether other Kafka nodes connect without credentials. */
  boolean isAnonymous() {
    return listener.protocol().isPresent() && !listener.isSasl() && !requestsClientCertificates();
  }

  private boolean requestsClientCertificates() {
    return listener.sslClientAuth() != SslClientAuth.NONE;
  }
}
