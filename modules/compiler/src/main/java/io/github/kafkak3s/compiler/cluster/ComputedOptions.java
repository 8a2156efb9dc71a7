package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.ListenerOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Kafka config properties that the compiler computes, and the kafka.yaml field that controls
 * each.
 */
public final class ComputedOptions {
  private static final Map<String, String> FIELDS_BY_PROPERTY = new LinkedHashMap<>();
  private static final Map<String, String> FIELDS_BY_PROPERTY_PREFIX = new LinkedHashMap<>();

  /** The reasons for rejecting the properties that the compiler does not write itself. */
  private static final Map<String, String> REASONS_BY_PATTERN = Map.of(
      "ssl.principal.mapping.rules",
          "the generated ACLs and super users name the whole subject of a certificate",
      "ssl.endpoint.identification.algorithm", "Kafka nodes must verify each other's host names",
      "ssl.(key|keystore|truststore).password", "the plugin mounts unencrypted PEM files",
      "sasl.mechanism.*|security.inter.broker.protocol",
          "the listeners between Kafka nodes determine their protocol, and never use SASL",
      "sasl.(login|\\w+.callback.handler).class",
          "it would replace the authentication that the plugin configures",
      "allow.everyone.if.no.acl.found",
          "users would have more access than kafka.yaml and the plan show",
      "early.start.listeners", "only the controller listener can work before the ACLs are loaded");

  static {
    FIELDS_BY_PROPERTY.put("process.roles", "nodePools.<pool>.roles");
    FIELDS_BY_PROPERTY.put("node.id", "nodePools.<pool>.firstNodeId");
    FIELDS_BY_PROPERTY.put("broker.id", "nodePools.<pool>.firstNodeId");
    FIELDS_BY_PROPERTY.put("broker.rack", "nodePools.<pool>.zone");
    FIELDS_BY_PROPERTY.put("listeners", "spec.listeners");
    FIELDS_BY_PROPERTY.put("advertised.listeners", "spec.listeners");
    FIELDS_BY_PROPERTY.put("listener.security.protocol.map", "spec.listeners");
    FIELDS_BY_PROPERTY.put(
        "inter.broker.listener.name", "a listener with \"for: brokers\" in spec.listeners");
    FIELDS_BY_PROPERTY.put(
        "security.inter.broker.protocol", "a listener with \"for: brokers\" in spec.listeners");
    FIELDS_BY_PROPERTY.put("early.start.listeners", "spec.listeners");
    FIELDS_BY_PROPERTY.put(
        "controller.listener.names", "a listener with \"for: controllers\" in spec.listeners");
    FIELDS_BY_PROPERTY.put(
        "controller.quorum.voters", "the pools with the controller role in spec.nodePools");
    FIELDS_BY_PROPERTY.put(
        "controller.quorum.bootstrap.servers",
        "the pools with the controller role in spec.nodePools");
    FIELDS_BY_PROPERTY.put(
        "controller.quorum.auto.join.enable",
        "the pools with the controller role in spec.nodePools");
    FIELDS_BY_PROPERTY.put("log.dir", "nodePools.<pool>.storage");
    FIELDS_BY_PROPERTY.put("log.dirs", "nodePools.<pool>.storage");
    FIELDS_BY_PROPERTY.put("metadata.log.dir", "nodePools.<pool>.storage");
    FIELDS_BY_PROPERTY.put("sasl.oauthbearer.expected.audience", "spec.oauth.audience");
    FIELDS_BY_PROPERTY.put("sasl.oauthbearer.expected.issuer", "spec.oauth.issuer");
    FIELDS_BY_PROPERTY.put("sasl.oauthbearer.jwks.endpoint.url", "spec.oauth");
    FIELDS_BY_PROPERTY.put("sasl.oauthbearer.sub.claim.name", "spec.oauth.usernameClaim");
    FIELDS_BY_PROPERTY.put("sasl.oauthbearer.token.endpoint.url", "spec.oauth.tokenEndpointUrl");
    FIELDS_BY_PROPERTY.put("super.users", "spec.users.<name>.superUser");
    FIELDS_BY_PROPERTY.put("allow.everyone.if.no.acl.found", "spec.users");
    FIELDS_BY_PROPERTY.put("authorizer.class.name", "spec.authentication");
    FIELDS_BY_PROPERTY_PREFIX.put(
        "listener.name.", "the authentication and tls fields of the listener in spec.listeners");
    List.of(
            "ssl.keystore.",
            "ssl.truststore.",
            "ssl.key.",
            "ssl.engine.factory.class",
            "ssl.endpoint.identification.algorithm")
        .forEach(prefix -> FIELDS_BY_PROPERTY_PREFIX.put(prefix, "spec.tls"));
    List.of(
            "ssl.client.auth",
            "ssl.principal.mapping.rules",
            "sasl.enabled.mechanisms",
            "sasl.jaas.config",
            "sasl.mechanism",
            "sasl.kerberos.",
            "sasl.login.class",
            "sasl.login.callback.",
            "sasl.client.callback.",
            "sasl.server.callback.")
        .forEach(prefix -> FIELDS_BY_PROPERTY_PREFIX.put(prefix, "spec.authentication"));
  }

  private ComputedOptions() {}

  /**
   * Returns the kafka.yaml field that controls a property, or empty if users may set the property
   * directly.
   */
  public static Optional<String> controllingFieldOf(String option) {
    if (ListenerOption.parse(option).filter(ListenerOption::isTunable).isPresent()) {
      return Optional.empty();
    }
    String exact = FIELDS_BY_PROPERTY.get(option);
    if (exact != null) {
      return Optional.of(exact);
    }
    if (option.contains("oauthbearer")) {
      // Allow the node-wide sasl.oauthbearer.* properties, which users need to tune clock skew and
      // key refresh.
      return option.startsWith("sasl.") ? Optional.empty() : Optional.of("spec.oauth");
    }
    for (Map.Entry<String, String> prefix : FIELDS_BY_PROPERTY_PREFIX.entrySet()) {
      if (option.startsWith(prefix.getKey())) {
        return Optional.of(prefix.getValue());
      }
    }
    return Optional.empty();
  }

  /** Returns why a property that has a controlling field cannot be set. */
  static String reasonFor(String option) {
    String name = ListenerOption.parse(option).map(ListenerOption::option).orElse(option);
    String general = name.equals(option)
        ? "the plugin generates it"
        : "the plugin configures each listener, except for its limits and TLS algorithms";
    return REASONS_BY_PATTERN.entrySet().stream()
        .filter(reason -> name.matches(reason.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(general);
  }
}
