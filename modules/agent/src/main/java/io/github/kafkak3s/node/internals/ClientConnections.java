package io.github.kafkak3s.node.internals;

import static io.github.kafkak3s.node.internals.Reflection.call;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.network.KafkaChannel;

/**
 * The connections of the broker in this JVM, by the id in their requests. The network threads do
 * not synchronize their maps, so a lookup can miss a connection while another one is being added.
 */
public final class ClientConnections {
  private final List<Object> processors;

  private ClientConnections(List<Object> processors) {
    this.processors = processors;
  }

  public static ClientConnections ofBroker() {
    Object socketServer = call(LocalBroker.server(), "socketServer");
    List<Object> processors = new ArrayList<>();
    for (Object acceptor : ((Map<?, ?>) call(socketServer, "dataPlaneAcceptors")).values()) {
      Reflection.asIterable(call(acceptor, "processors")).forEach(processors::add);
    }
    return new ClientConnections(processors);
  }

  /** Returns whether a connection is open, or still has requests to process. */
  public boolean exists(String id) {
    return find(id).isPresent();
  }

  /**
   * Ends the broker's side of a connection, and returns whether it {@link #exists}. The client
   * reconnects, and Kafka cleans up as after any other disconnection.
   */
  public boolean disconnect(String id) {
    Optional<KafkaChannel> channel = find(id);
    try {
      if (channel.isPresent()) {
        ((SocketChannel) channel.get().selectionKey().channel()).shutdownOutput();
      }
    } catch (IOException e) {
      // The connection has just been closed.
    }
    return channel.isPresent();
  }

  private Optional<KafkaChannel> find(String id) {
    for (Object processor : processors) {
      Object option = call(processor, "openOrClosingChannel", String.class, id);
      if ((Boolean) call(option, "isDefined")) {
        return Optional.of((KafkaChannel) call(option, "get"));
      }
    }
    return Optional.empty();
  }
}
