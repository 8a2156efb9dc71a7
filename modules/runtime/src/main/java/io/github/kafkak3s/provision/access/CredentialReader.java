package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.admin.BrokerChannel;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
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
 * Lists the credentials of each broker. Connections stay open, because TLS handshakes are
 * expensive.
 */
public final class CredentialReader implements AutoCloseable {
  private final Properties client;
  private final Map<Node, BrokerChannel> channels = new HashMap<>();

  public CredentialReader(Properties client) {
    this.client = client;
  }

  /** Queries each broker. If none of them answers, uses the list that the admin client gets. */
  Credentials read(Admin admin) throws ExecutionException, InterruptedException {
    Collection<Node> running = admin.describeCluster().nodes().get();
    if (!running.containsAll(channels.keySet())) {
      close();
    }
    List<Map<String, List<ScramCredentialInfo>>> lists = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (Node broker : running) {
      try {
        lists.add(query(broker));
      } catch (IOException e) {
        channels.remove(broker).close();
        errors.add(
            "broker " + broker.id() + " does not list its users: " + Log.messageWithCauses(e));
      }
    }
    if (lists.isEmpty()) {
      Map<String, List<ScramCredentialInfo>> listed = new TreeMap<>();
      admin
          .describeUserScramCredentials()
          .all()
          .get()
          .forEach((name, user) -> listed.put(name, user.credentialInfos()));
      lists.add(listed);
    }
    return new Credentials(lists, errors);
  }

  private Map<String, List<ScramCredentialInfo>> query(Node broker)
      throws IOException, InterruptedException {
    if (channels.containsKey(broker)) {
      try {
        return list(channels.get(broker));
      } catch (IOException e) {
        // The broker may have restarted since the last pass.
        channels.remove(broker).close();
      }
    }
    channels.put(broker, new BrokerChannel(broker, client));
    return list(channels.get(broker));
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

  @Override
  public void close() {
    channels.values().forEach(BrokerChannel::close);
    channels.clear();
  }
}
