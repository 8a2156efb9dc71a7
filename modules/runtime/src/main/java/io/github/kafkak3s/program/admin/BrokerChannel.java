package io.github.kafkak3s.program.admin;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;

/**
 * A connection to one particular broker, for requests that Kafka's admin client would send to any
 * broker. After a failure, an instance must be closed.
 */
public final class BrokerChannel implements AutoCloseable {
  private static final String CLIENT_ID = "kafka-k3s-provision";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 100;

  private final Node broker;
  private final Metrics metrics = new Metrics();
  private final Selector selector;

  /** Creates a channel that its first request connects. */
  public BrokerChannel(Node broker, Properties client) {
    this.broker = broker;
    try {
      selector = createSelector(new AdminClientConfig(client), metrics);
    } catch (ReflectiveOperationException e) {
      throw new KafkaException("Cannot create a connection to broker " + broker.id(), e);
    }
  }

  /** Uses reflection, because Kafka 4.4 has moved the class LogContext to another package. */
  private static Selector createSelector(AdminClientConfig config, Metrics metrics)
      throws ReflectiveOperationException {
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
            Selector.NO_IDLE_TIMEOUT_MS, metrics, Time.SYSTEM, CLIENT_ID, builder, logContext);
  }

  public AbstractResponse send(AbstractRequest request) throws IOException, InterruptedException {
    String id = broker.idString();
    if (selector.channel(id) == null) {
      selector.connect(
          id,
          new InetSocketAddress(broker.host(), broker.port()),
          Selectable.USE_DEFAULT_BUFFER_SIZE,
          Selectable.USE_DEFAULT_BUFFER_SIZE);
      pollUntil(() -> selector.isChannelReady(id) && selector.channel(id).isConnected());
    }
    RequestHeader header = new RequestHeader(request.apiKey(), request.version(), CLIENT_ID, 0);
    selector.send(new NetworkSend(id, request.toSend(header)));
    pollUntil(() -> !selector.completedReceives().isEmpty());
    ByteBuffer response = selector.completedReceives().iterator().next().payload();
    selector.clearCompletedReceives();
    return AbstractResponse.parseResponse(response, header);
  }

  private void pollUntil(BooleanSupplier condition) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    do {
      selector.poll(POLL_MILLIS);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!selector.disconnected().isEmpty()) {
        throw new IOException("the connection was closed");
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("the request timed out");
      }
    } while (!condition.getAsBoolean());
  }

  @Override
  public void close() {
    selector.close();
    metrics.close();
  }
}
