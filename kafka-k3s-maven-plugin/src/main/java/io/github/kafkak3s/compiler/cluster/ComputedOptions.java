package io.github.kafkak3s.compiler.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The Kafka config properties that the compiler computes, and the kafka.yaml field that controls
 * each.
 */
public final class ComputedOptions {
  private static final Map<String, String> EXACT = new LinkedHashMap<>();
  private static final Map<String, String> PREFIXES = new LinkedHashMap<>();

  static {
    EXACT.put("process.roles", "nodePools.<pool>.roles");
    EXACT.put("node.id", "nodePools.<pool>.firstNodeId");
    EXACT.put("broker.id", "nodePools.<pool>.firstNodeId");
    EXACT.put("broker.rack", "nodePools.<pool>.zone");
    EXACT.put("listeners", "spec.listeners");
    EXACT.put("advertised.listeners", "spec.listeners");
    EXACT.put("listener.security.protocol.map", "spec.listeners");
    EXACT.put("inter.broker.listener.name", "spec.listeners, with for: brokers");
    EXACT.put("security.inter.broker.protocol", "spec.listeners, with for: brokers");
    EXACT.put("early.start.listeners", "spec.listeners");
    EXACT.put("controller.listener.names", "spec.listeners, with for: controllers");
    EXACT.put("controller.quorum.voters", "nodePools, with the controller role");
    EXACT.put("controller.quorum.bootstrap.servers", "nodePools, with the controller role");
    EXACT.put("controller.quorum.auto.join.enable", "nodePools, with the controller role");
    EXACT.put("log.dir", "nodePools.<pool>.storage");
    EXACT.put("log.dirs", "nodePools.<pool>.storage");
    EXACT.put("metadata.log.dir", "nodePools.<pool>.storage");
    EXACT.put("sasl.oauthbearer.expected.audience", "spec.oauth.audience");
    EXACT.put("sasl.oauthbearer.expected.issuer", "spec.oauth.issuer");
    EXACT.put("sasl.oauthbearer.jwks.endpoint.url", "spec.oauth");
    EXACT.put("sasl.oauthbearer.sub.claim.name", "spec.oauth.usernameClaim");
    EXACT.put("sasl.oauthbearer.token.endpoint.url", "spec.oauth.tokenEndpointUrl");
    EXACT.put("super.users", "spec.users.<name>.superUser");
    EXACT.put("allow.everyone.if.no.acl.found", "spec.users");
    PREFIXES.put("authorizer.", "spec.authentication");
    PREFIXES.put(
        "listener.name.",
        "spec.listeners.<name>: authentication, and with expose tls: {secret: <its own certificate>}");
    PREFIXES.put("ssl.", "spec.tls");
    PREFIXES.put("sasl.", "spec.authentication");
  }

  private ComputedOptions() {}

  /**
   * Returns the kafka.yaml field that controls a property, or empty if users may set the property
   * directly.
   */
  public static Optional<String> fieldFor(String option) {
    String exact = EXACT.get(option);
    if (exact != null) {
      return Optional.of(exact);
    }
    if (option.contains("oauthbearer")) {
      // Allow the node-wide sasl.oauthbearer.* properties, which users need to tune clock skew and
      // key refresh.
      return option.startsWith("sasl.") ? Optional.empty() : Optional.of("spec.oauth");
    }
    for (Map.Entry<String, String> prefix : PREFIXES.entrySet()) {
      if (option.startsWith(prefix.getKey())) {
        return Optional.of(prefix.getValue());
      }
    }
    return Optional.empty();
  }
}
