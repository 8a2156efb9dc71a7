package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A Kafka listener.
 *
 * @param name the listener name in Kafka, in upper case by convention, such as {@code REPLICATION}
 * @param port the TCP port
 * @param purpose the kind of peer that connects to the listener
 * @param portName the Kubernetes port name, in lower case and at most 15 characters long
 * @param isEncrypted whether the listener uses TLS
 * @param authentication how clients authenticate
 * @param exposure how external clients reach the listener; present only if the purpose is
 *     {@code EXTERNAL}
 */
public record Listener(
    String name,
    int port,
    Purpose purpose,
    String portName,
    boolean isEncrypted,
    Authentication authentication,
    Optional<Exposure> exposure) {
  /** The kind of peer that connects to a listener. Listeners are generated in this order. */
  public enum Purpose {
    /** Other brokers, for replication. */
    BROKERS,
    /** Producers, consumers and administrators in pods. */
    CLIENTS,
    /** Controllers and brokers, which connect to this listener to replicate the metadata log. */
    CONTROLLERS,
    /** Clients outside of Kubernetes. */
    EXTERNAL
  }

  /** Converts a listener name to a Kubernetes port name. */
  static String portName(String listener) {
    return listener.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static List<Listener> withPurpose(List<Listener> listeners, Purpose purpose) {
    return listeners.stream().filter(listener -> listener.purpose == purpose).toList();
  }

  /** Returns whether a Kafka node with the given roles opens this listener. */
  boolean isOpenedBy(Set<Role> roles) {
    return roles.contains(purpose == Purpose.CONTROLLERS ? Role.CONTROLLER : Role.BROKER);
  }

  public boolean requiresPassword() {
    return authentication == Authentication.SCRAM_SHA_512;
  }

  public boolean requiresCertificate() {
    return authentication == Authentication.MUTUAL_TLS;
  }

  public SecurityProtocol protocol() {
    return SecurityProtocol.of(
        isEncrypted, isEncrypted && (requiresPassword() || authentication == Authentication.OAUTH));
  }
}
