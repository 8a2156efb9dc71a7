package io.github.kafkak3s.program.admin;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/**
 * A connection to one listener of one broker or controller. It is opened by the first request, and
 * opened again after a failure, with the certificate files as they are then. Not thread-safe.
 *
 * <p>Kafka's admin client cannot be used instead. It sends requests to any broker, including a
 * broker that has just failed, and it starts with DescribeCluster, which controllers reject below
 * metadata version 3.7 (KIP-919).
 */
public final class BrokerChannel implements AutoCloseable {
  private static final String CHANNEL_ID = "0";
  private static final int CONNECT_MILLIS = 3_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final long POLL_MILLIS = 100;

  private final String host;
  private final int port;
  private final String clientId;
  private final Properties client;
  private SocketChannel socket;
  private Metrics metrics;
  private Selector selector;

  /** Creates a channel of the provisioner. */
  public BrokerChannel(Node broker, Properties client) {
    this(broker.host(), broker.port(), "kafka-k3s-provision", client);
  }

  public BrokerChannel(String host, int port, String clientId, Properties client) {
    this.host = host;
    this.port = port;
    this.clientId = clientId;
    this.client = client;
  }

  /** Sends a request and returns the response, even if the response contains errors. */
  public AbstractResponse send(AbstractRequest request) throws IOException, InterruptedException {
    boolean isComplete = false;
    try {
      if (selector == null) {
        connect();
      }
      RequestHeader header = new RequestHeader(request.apiKey(), request.version(), clientId, 0);
      selector.send(new NetworkSend(CHANNEL_ID, request.toSend(header)));
      pollUntil(() -> !selector.completedReceives().isEmpty());
      ByteBuffer response = selector.completedReceives().iterator().next().payload();
      selector.clearCompletedReceives();
      isComplete = true;
      return AbstractResponse.parseResponse(response, header);
    } catch (AuthenticationException e) {
      throw new IOException(Log.messageWithCauses(e));
    } finally {
      if (!isComplete) {
        close();
      }
    }
  }

  /**
   * Opens the socket before it creates the selector, because the selector hides the reason for a
   * failed connection, and loading its certificates is expensive.
   */
  private void connect() throws IOException, InterruptedException {
    socket = SocketChannel.open();
    socket
        .socket()
        .connect(new InetSocketAddress(InetAddress.getByName(host), port), CONNECT_MILLIS);
    socket.socket().setTcpNoDelay(true);
    socket.configureBlocking(false);
    metrics = new Metrics();
    try {
      selector = createSelector(new AdminClientConfig(client));
    } catch (ReflectiveOperationException e) {
      throw new KafkaException(
          "Cannot create a connection to " + host + ": " + Log.messageWithCauses(e));
    }
    selector.register(CHANNEL_ID, socket);
    // Start the TLS or SASL handshake, which the selector then continues.
    selector.channel(CHANNEL_ID).prepare();
    pollUntil(() -> selector.isChannelReady(CHANNEL_ID));
  }

  /** Uses reflection, because Kafka 4.4 has moved the class LogContext to another package. */
  private Selector createSelector(AdminClientConfig config) throws ReflectiveOperationException {
    Method factory = Stream.of(ClientUtils.class.getMethods())
        .filter(method ->
            method.getName().equals("createChannelBuilder") && method.getParameterCount() == 3)
        .findFirst()
        .orElseThrow(() -> new NoSuchMethodException("ClientUtils.createChannelBuilder"));
    Class<?> logContextClass = factory.getParameterTypes()[2];
    Object logContext = logContextClass.getConstructor().newInstance();
    Object builder = factory.invoke(null, config, Time.SYSTEM, logContext);
    return Selector.class
        .getConstructor(
            long.class,
            Metrics.class,
            Time.class,
            String.class,
            ChannelBuilder.class,
            logContextClass)
        .newInstance(
            Selector.NO_IDLE_TIMEOUT_MS, metrics, Time.SYSTEM, clientId, builder, logContext);
  }

  private void pollUntil(BooleanSupplier condition) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("the request timed out");
      }
      selector.poll(POLL_MILLIS);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      ChannelState closed = selector.disconnected().get(CHANNEL_ID);
      if (closed != null && closed.exception() != null) {
        throw closed.exception();
      }
      if (closed != null) {
        throw new IOException("the connection was closed");
      }
    }
  }

  @Override
  public void close() {
    Utils.closeQuietly(selector, "selector");
    Utils.closeQuietly(metrics, "metrics");
    Utils.closeQuietly(socket, "socket");
    selector = null;
    metrics = null;
    socket = null;
  }
}
