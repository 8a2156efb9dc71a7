package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.memory.CredentialMark;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;

/**
 * The SCRAM credentials of all running brokers. Brokers can differ: at startup, Kafka's
 * {@code ScramDelta} drops all credentials if it replays a deletion that leaves the user list
 * empty.
 */
final class Credentials {
  /** The mechanism of declared users. */
  static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_512;

  private final List<Map<String, List<ScramCredentialInfo>>> brokers;
  private final List<String> errors;

  Credentials(List<Map<String, List<ScramCredentialInfo>>> brokers, List<String> errors) {
    this.brokers = brokers;
    this.errors = errors;
  }

  /** Returns a message for each broker that could not be queried. */
  List<String> errors() {
    return errors;
  }

  /** Returns the users that can authenticate on at least one broker. */
  Set<String> activeUsers() {
    return brokers.stream()
        .flatMap(broker -> broker.keySet().stream())
        .filter(user -> !activeMechanisms(user).isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the mechanisms for which at least one broker has a credential that is not revoked. */
  Set<ScramMechanism> activeMechanisms(String user) {
    return credentialsOf(user)
        .filter(info -> info.iterations() != CredentialMark.REVOKED)
        .map(ScramCredentialInfo::mechanism)
        .collect(Collectors.toSet());
  }

  /** Returns the iteration count on each broker that has a {@link #MECHANISM} credential. */
  List<Integer> iterations(String user) {
    return credentialsOf(user)
        .filter(info -> info.mechanism() == MECHANISM)
        .map(ScramCredentialInfo::iterations)
        .collect(Collectors.toList());
  }

  boolean isOnAllBrokers(String user) {
    return iterations(user).size() == brokers.size();
  }

  /** Returns whether a broker lacks a credential that another broker has. */
  boolean isPartlyLost(String user) {
    return !iterations(user).isEmpty() && !isOnAllBrokers(user);
  }

  private Stream<ScramCredentialInfo> credentialsOf(String user) {
    return brokers.stream().flatMap(broker -> broker.getOrDefault(user, List.of()).stream());
  }
}
