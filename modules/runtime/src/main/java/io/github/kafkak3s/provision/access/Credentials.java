package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.admin.BrokerChannel;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.CredentialMark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsRequest;

/**
 * The SCRAM credentials of all running brokers. Brokers can differ: at startup, Kafka's
 * {@code ScramDelta} drops all credentials if it replays a deletion that leaves the user list
 * empty.
 */
final class Credentials {
  /** The mechanism of declared users. */
  static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_512;

  private final List<Map<String, List<ScramCredentialInfo>>> brokers = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  private Credentials() {}

  /** Queries each broker. If none of them answers, uses the list that the admin client gets. */
  static Credentials read(Admin admin, Properties client)
      throws ExecutionException, InterruptedException {
    Credentials credentials = new Credentials();
    for (Node broker : admin.describeCluster().nodes().get()) {
      try (BrokerChannel channel = new BrokerChannel(broker, client)) {
        credentials.brokers.add(list(channel));
      } catch (IOException e) {
        credentials.errors.add(
            "broker " + broker.id() + " does not list its users: " + Log.messageWithCauses(e));
      }
    }
    if (credentials.brokers.isEmpty()) {
      Map<String, List<ScramCredentialInfo>> listed = new TreeMap<>();
      admin
          .describeUserScramCredentials()
          .all()
          .get()
          .forEach((name, user) -> listed.put(name, user.credentialInfos()));
      credentials.brokers.add(listed);
    }
    return credentials;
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

  private static Map<String, List<ScramCredentialInfo>> list(BrokerChannel broker)
      throws IOException, InterruptedException {
    AbstractRequest request = new DescribeUserScramCredentialsRequest.Builder(
            new DescribeUserScramCredentialsRequestData())
        .build((short) 0);
    DescribeUserScramCredentialsResponseData response =
        (DescribeUserScramCredentialsResponseData) broker.send(request).data();
    if (response.errorCode() != Errors.NONE.code()) {
      throw new IOException(Errors.forCode(response.errorCode()).message());
    }
    Map<String, List<ScramCredentialInfo>> credentials = new TreeMap<>();
    response
        .results()
        .forEach(user -> credentials.put(
            user.user(),
            user.credentialInfos().stream()
                .map(info -> new ScramCredentialInfo(
                    ScramMechanism.fromType(info.mechanism()), info.iterations()))
                .collect(Collectors.toList())));
    return credentials;
  }
}
