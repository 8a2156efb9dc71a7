package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.ExposeSpec;
import java.util.List;
import java.util.Optional;

/**
 * External access to a listener: a bootstrap address and an advertised address for each broker.
 *
 * @param type the mechanism that forwards connections
 * @param host the bootstrap host, a DNS name or an IPv4 address
 * @param port the bootstrap port
 * @param certificate the Secret with the certificate presented to clients; empty to use the
 *     cluster's certificate
 * @param gateway the existing Gateway that TLSRoutes attach to; empty to generate a Gateway
 */
public record Exposure(
    ExposureType type,
    String host,
    int port,
    Optional<String> certificate,
    Optional<ExposeSpec.Gateway> gateway) {
  /** Returns whether all brokers share one host and differ by port. */
  boolean brokersShareHost() {
    return type == ExposureType.NODE_PORT || type == ExposureType.SERVICE_LB;
  }

  public String hostOf(String pod) {
    return brokersShareHost() ? host : pod + "." + host;
  }

  public int portOf(int node) {
    return brokersShareHost() ? port + 1 + node : port;
  }

  /** Returns whether the host is an IPv4 address. */
  boolean isHostIpAddress() {
    return host.matches("[0-9.]+");
  }

  /**
   * Returns the DNS names that the cluster's certificate needs for this listener, with a wildcard
   * for per-broker names.
   */
  List<String> certificateDnsNames() {
    if (isHostIpAddress() || certificate.isPresent()) {
      return List.of();
    }
    return brokersShareHost() ? List.of(host) : List.of(host, "*." + host);
  }
}
