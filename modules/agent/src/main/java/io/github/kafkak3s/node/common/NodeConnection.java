package io.github.kafkak3s.node.common;

import io.github.kafkak3s.program.admin.BrokerChannel;
import io.github.kafkak3s.program.admin.TopicConfigQuery;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;

/**
 * A {@link BrokerChannel} for the checks in Kafka's pods, which retry after any failure. It reports
 * every failure as an {@link IOException}, including an unreadable certificate. Not thread-safe.
 */
public final class NodeConnection implements Closeable {
  private static final short METADATA_VERSION = 12;

  private interface Exchange<T> {
    T run() throws IOException, InterruptedException;
  }

  private final BrokerChannel channel;

  /**
   * Creates a connection without opening it.
   *
   * @param client the client config for the listener, with this node's credentials
   */
  public NodeConnection(String address, Properties client) {
    channel = new BrokerChannel(
        HostAndPort.host(address), HostAndPort.port(address), "kafka-k3s-node", client);
  }

  /**
   * Sends a request and returns the response.
   *
   * @throws IOException if the connection fails or the response contains an error
   */
  public ApiMessage send(AbstractRequest request) throws IOException {
    AbstractResponse response = exchange(request);
    for (Errors error : response.errorCounts().keySet()) {
      if (error != Errors.NONE) {
        throw new IOException(error.name());
      }
    }
    return response.data();
  }

  /** Sends a request and returns the response, even if the response contains errors. */
  public ApiMessage sendIgnoringErrors(AbstractRequest request) throws IOException {
    return exchange(request).data();
  }

  /** Returns a broker's view of all topics. */
  public MetadataResponseData fetchMetadata() throws IOException {
    return (MetadataResponseData) sendIgnoringErrors(new MetadataRequest(
        new MetadataRequestData().setTopics(null).setAllowAutoTopicCreation(false),
        METADATA_VERSION));
  }

  /** Returns a broker's view of a topic's config overrides. */
  public Map<String, String> fetchOverrides(String topic) throws IOException {
    Map<String, String> overrides =
        run(() -> TopicConfigQuery.fetchOverrides(channel, List.of(topic))).get(topic);
    if (overrides == null) {
      throw new IOException("the broker does not know the topic " + topic);
    }
    return overrides;
  }

  private AbstractResponse exchange(AbstractRequest request) throws IOException {
    return run(() -> channel.send(request));
  }

  private static <T> T run(Exchange<T> exchange) throws IOException {
    try {
      return exchange.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    } catch (RuntimeException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() {
    channel.close();
  }
}
