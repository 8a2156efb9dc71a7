package io.github.kafkak3s.manifests.strimzi;

import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import java.util.Set;

/** An entry of {@code spec.kafka.listeners} in a {@code Kafka} resource. */
public record StrimziListener(YamlNode node) {
  private static final Set<String> INTERNAL_TYPES = Set.of("internal", "cluster-ip");

  public String name() {
    return node.textAt("name");
  }

  /** Returns how the listener is exposed, such as {@code internal} or {@code loadbalancer}. */
  public String type() {
    return node.textAt("type");
  }

  public boolean isExternal() {
    return !INTERNAL_TYPES.contains(type());
  }

  /** Returns the authentication type, such as {@code scram-sha-512}, or an empty string. */
  public String authentication() {
    return node.textAt("authentication", "type");
  }

  public boolean requiresAuthentication() {
    return !authentication().isEmpty();
  }

  public boolean requiresClientCertificate() {
    return authentication().equals("tls");
  }

  public SecurityProtocol protocol() {
    return SecurityProtocol.of(
        requiresClientCertificate() || node.textAt("tls").equals("true"),
        requiresAuthentication() && !requiresClientCertificate());
  }

  /** Returns whether the NetworkPolicy that Strimzi creates admits only some clients. */
  public boolean restrictsPeers() {
    return !NetworkPolicy.admitsAllAddresses(node.itemsAt("networkPolicyPeers"));
  }
}
