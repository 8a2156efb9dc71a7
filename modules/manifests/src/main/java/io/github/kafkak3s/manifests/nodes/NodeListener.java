package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import java.util.Optional;

/**
 * A listener of a Kafka node.
 *
 * @param name the listener name in upper case
 * @param advertisedAddress the advertised address, if any
 * @param isAdvertisedByPodIp whether the advertised host is the IP address of the pod
 * @param isController whether the listener is in {@code controller.listener.names}
 * @param protocol the security protocol, or empty if the protocol map has no entry
 * @param sslClientAuth whether the listener requests a client certificate
 */
public record NodeListener(
    String name,
    ListenerAddress bindAddress,
    Optional<ListenerAddress> advertisedAddress,
    boolean isAdvertisedByPodIp,
    boolean isController,
    Optional<SecurityProtocol> protocol,
    SslClientAuth sslClientAuth) {
  public String prefixedPropertyName(String name) {
    return ListenerOption.prefix(this.name) + name;
  }

  /**
   * Returns whether the listener advertises a loopback address, as is needed for port forwarding.
   */
  public boolean isAdvertisedAsLocalhost() {
    return advertisedAddress.isPresent()
        && HostSyntax.isLoopback(advertisedAddress.get().host());
  }

  public boolean isSasl() {
    return protocol.isPresent() && protocol.get().isSasl();
  }

  /** Returns whether the listener uses TLS. */
  public boolean isEncrypted() {
    return protocol.isPresent() && protocol.get().isEncrypted();
  }

  /** Returns whether the listener uses TLS, SASL or both. */
  public boolean isSecured() {
    return protocol.isPresent() && protocol.get().isSecured();
  }

  /** Returns whether the listener uses neither TLS nor SASL; false if the protocol is unknown. */
  public boolean isPlaintext() {
    return protocol.isPresent() && !isSecured();
  }

  public boolean requiresClientCertificate() {
    return sslClientAuth == SslClientAuth.REQUIRED;
  }

  /** Returns whether clients need SASL credentials or a certificate; false if unknown. */
  public boolean requiresAuthentication() {
    return isSasl() || isEncrypted() && requiresClientCertificate();
  }

  /** Returns whether clients can connect without credentials; false if unknown. */
  public boolean acceptsAnonymousClients() {
    return protocol.isPresent()
        && !requiresAuthentication()
        && sslClientAuth != SslClientAuth.UNKNOWN;
  }
}
