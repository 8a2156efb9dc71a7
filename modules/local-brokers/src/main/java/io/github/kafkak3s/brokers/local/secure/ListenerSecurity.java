package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.PrincipalRules;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.ListenerReader;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.SslClientAuth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A listener and its security settings. This also covers a broker's controller listener, which the
 * broker only uses as a client.
 *
 * @param name the listener name in upper case
 * @param protocol the security protocol; empty if the protocol map has no entry for the listener
 * @param use the kind of peer that connects to the listener
 * @param options the Kafka node's config
 */
record ListenerSecurity(
    String name, Optional<SecurityProtocol> protocol, PeerType use, KafkaNodeConfig options) {
  /** The kind of peer that connects to a listener. */
  enum PeerType {
    /** The controller listener, used by controllers and by brokers that connect to them. */
    CONTROLLERS,
    /** The inter-broker listener, which clients may also use. */
    BROKERS,
    /** A listener used only by clients. */
    CLIENTS
  }

  /** The SASL mechanisms for which test credentials can be created. */
  private static final List<String> SUPPORTED_MECHANISMS =
      List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

  /**
   * The SASL mechanism for OAuth tokens. Local tokens are unsigned, and no provider is contacted.
   */
  static final String OAUTH_MECHANISM = "OAUTHBEARER";

  /**
   * Returns a Kafka node's own listeners in order, followed by the controller listeners it uses as
   * a client.
   */
  static List<ListenerSecurity> listenersOf(KafkaNode node) {
    KafkaNodeConfig options = node.effectiveConfig();
    List<ListenerSecurity> listeners = new ArrayList<>();
    for (NodeListener each : node.listeners()) {
      PeerType use = each.isController()
          ? PeerType.CONTROLLERS
          : options.isInterBrokerListener(each.name()) ? PeerType.BROKERS : PeerType.CLIENTS;
      listeners.add(new ListenerSecurity(each.name(), each.protocol(), use, options));
    }
    for (String name : options.listValue("controller.listener.names").orElse(List.of())) {
      String upper = name.toUpperCase(Locale.ROOT);
      if (!node.isController()
          && listeners.stream().noneMatch(each -> each.name().equals(upper))) {
        listeners.add(new ListenerSecurity(
            upper,
            Optional.ofNullable(ListenerReader.parseProtocolMap(options).get(upper)),
            PeerType.CONTROLLERS,
            options));
      }
    }
    return List.copyOf(listeners);
  }

  /** Returns the prefix of listener-specific config properties. */
  String configPrefix() {
    return ListenerOption.prefix(name);
  }

  /**
   * Returns a config property for this listener. A listener-specific setting takes precedence over
   * the node-wide setting.
   */
  Optional<NodeProperty> option(String option) {
    return options.findForListener(name, option);
  }

  /** Returns a property's value for this listener, or Kafka's default if the value is unknown. */
  private String value(String option) {
    return option(option)
        .flatMap(NodeProperty::value)
        .orElse(options.catalogue().defaultOf(option))
        .trim();
  }

  boolean isTls() {
    return protocol.filter(SecurityProtocol::isEncrypted).isPresent();
  }

  /** Returns whether clients authenticate with SASL. */
  boolean isSasl() {
    return protocol.filter(SecurityProtocol::isSasl).isPresent();
  }

  /** Returns whether clients can authenticate with a certificate. */
  boolean acceptsClientCertificate() {
    return requiresClientCertificate() || clientCertificateRequirement() == SslClientAuth.REQUESTED;
  }

  boolean requiresClientCertificate() {
    return clientCertificateRequirement() == SslClientAuth.REQUIRED;
  }

  private SslClientAuth clientCertificateRequirement() {
    return isTls() && !isSasl() ? SslClientAuth.of(options, name, protocol) : SslClientAuth.NONE;
  }

  boolean authenticatesClients() {
    return isSasl() || acceptsClientCertificate();
  }

  PrincipalRules principalMappingRules() {
    return new PrincipalRules(value("ssl.principal.mapping.rules"));
  }

  /** Returns the enabled SASL mechanisms, in upper case. */
  List<String> mechanisms() {
    String given = value("sasl.enabled.mechanisms");
    return CommaList.split(given).stream()
        .filter(mechanism -> !mechanism.isEmpty())
        .map(mechanism -> mechanism.toUpperCase(Locale.ROOT))
        .toList();
  }

  /** Returns the enabled SASL mechanisms for which test credentials can be created. */
  List<String> supportedMechanisms() {
    return mechanisms().stream().filter(this::isSupported).toList();
  }

  private boolean isSupported(String mechanism) {
    if (mechanism.equals(OAUTH_MECHANISM)) {
      return use == PeerType.CLIENTS;
    }
    String own = configPrefix() + mechanism.toLowerCase(Locale.ROOT) + ".sasl.";
    return SUPPORTED_MECHANISMS.contains(mechanism)
        && options
            .findExplicitOrImageDefault(own + "server.callback.handler.class")
            .isEmpty()
        && options
            .findExplicitOrImageDefault(own + "login.callback.handler.class")
            .isEmpty();
  }

  /** Returns the SASL mechanism that Kafka nodes use on this listener, if any. */
  Optional<String> peerMechanism() {
    String option = peerMechanismProperty();
    return isSasl() && use != PeerType.CLIENTS
        ? Optional.of(
            options.toBrokerConfigWithDefaults().stringValue(option).toUpperCase(Locale.ROOT))
        : Optional.empty();
  }

  /** Returns the source location of the property named by {@link #peerMechanismProperty}. */
  SourceLocation peerMechanismLocation() {
    return options
        .findOrDefault(peerMechanismProperty())
        .map(NodeProperty::valueLocation)
        .orElse(options.locationForMissingProperty());
  }

  /** Returns the name of the property that sets the SASL mechanism between Kafka nodes. */
  String peerMechanismProperty() {
    return use == PeerType.CONTROLLERS
        ? "sasl.mechanism.controller.protocol"
        : "sasl.mechanism.inter.broker.protocol";
  }

  /**
   * Returns whether the listener is omitted locally, because it is a client listener and none of
   * its SASL mechanisms has test credentials.
   */
  boolean isOmitted() {
    return use == PeerType.CLIENTS && isSasl() && supportedMechanisms().isEmpty();
  }

  /** Returns the name of the {@code sasl.jaas.config} property for a mechanism. */
  String jaasPropertyName(String mechanism) {
    return configPrefix() + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config";
  }

  /** Returns the user names in the JAAS config for a mechanism. */
  JaasUsers parseJaasUsers(String mechanism) {
    return JaasUsers.parse(options
        .findExplicitOrImageDefault(jaasPropertyName(mechanism))
        .map(fact -> fact.text().raw())
        .orElse(""));
  }
}
