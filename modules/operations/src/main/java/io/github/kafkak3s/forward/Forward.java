package io.github.kafkak3s.forward;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A proxy that forwards one local port to each broker of a cluster. Forwarding only the bootstrap
 * Service is not enough, because brokers advertise names that do not resolve locally. The proxy
 * therefore rewrites broker addresses in responses ({@link BrokerAddresses}).
 *
 * <p>The proxy stops {@code kubectl} and exits when its standard input is closed.
 */
public final class Forward {
  /** The line that the proxy prints once at least one broker is reachable. */
  public static final String READY = "ready";

  private Forward() {}

  /**
   * Runs the proxy until standard input is closed.
   *
   * @param args in order: a file with the client's {@code ssl.} settings (empty without TLS); the
   *     first local port; {@code <node id>,<pod>,<host>,<port>} for each broker; {@code --}; the
   *     {@code kubectl} command with the options that select the cluster
   */
  public static void main(String[] args) throws IOException {
    List<String> all = Arrays.asList(args);
    int separator = all.indexOf("--");
    BrokerConnector connection = BrokerConnector.fromPropertiesFile(Path.of(args[0]));
    BrokerAddresses addresses = new BrokerAddresses();
    List<ForwardedBroker> brokers = new ArrayList<>();
    int port = Integer.parseInt(args[1]);
    for (String text : all.subList(2, separator)) {
      String[] broker = text.split(",");
      addresses.registerLocalPort(Integer.parseInt(broker[0]), port);
      PortForward forward = new PortForward(
          all.subList(separator + 1, all.size()), broker[1], Integer.parseInt(broker[3]));
      brokers.add(new ForwardedBroker(port, forward, broker[2], connection, addresses));
      port++;
    }
    // Listen only after all ports are registered, because any response can list all brokers.
    for (ForwardedBroker broker : brokers) {
      if (!broker.startListening()) {
        closeAndExit(brokers, 1);
      }
    }
    CompletableFuture.runAsync(() -> {
      if (brokers.stream()
              .filter(broker -> broker.forward().awaitFirstAttempt())
              .count()
          == 0) {
        closeAndExit(brokers, 1);
      }
      System.out.println(READY);
    });
    while (System.in.read() >= 0) {
      // Wait for end of input; the parent process sends no data.
    }
    closeAndExit(brokers, 0);
  }

  private static void closeAndExit(List<ForwardedBroker> brokers, int exitCode) {
    brokers.forEach(broker -> broker.forward().close());
    System.out.flush();
    Runtime.getRuntime().halt(exitCode);
  }
}
