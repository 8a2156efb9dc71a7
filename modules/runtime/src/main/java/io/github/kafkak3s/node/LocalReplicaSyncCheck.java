package io.github.kafkak3s.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Checks whether the replicas on this broker's disks are in sync. Not thread-safe. */
final class LocalReplicaSyncCheck {
  /** The number of topics per request, which bounds the response size. */
  private static final int TOPICS_PER_REQUEST = 500;

  private static final int CONNECT_MS = 1_000;

  /**
   * The time after which a partition without a leader no longer blocks readiness. The partition's
   * leader may be permanently lost, or may be the next broker in the same rolling update.
   */
  private static final long LEADER_WAIT_SECONDS = 60;

  private final NodeProperties broker;
  private final String pod;
  private final int id;

  /**
   * The number of replicas on this broker, keyed by topic. A topic is removed once all of these
   * replicas have been seen in sync.
   */
  private Map<String, Integer> pending;

  private int replicas;
  private Admin admin;
  private long leadersDue;

  LocalReplicaSyncCheck(NodeProperties broker) {
    this.broker = broker;
    this.pod = broker.pod();
    this.id = broker.nodeId();
  }

  /**
   * Returns the reason why the broker is not ready, or empty once all its replicas have been in
   * sync. The reason is blank while Kafka is still starting.
   */
  Optional<String> reasonNotReady() {
    try {
      if (pending == null) {
        if (!acceptsConnections(broker.brokerAddress())) {
          return Optional.of("");
        }
        // The directories can be counted now, because Kafka opens its port only after it has
        // created a directory for each replica.
        pending = countReplicasOnDisk();
        replicas = pending.values().stream().mapToInt(Integer::intValue).sum();
        if (pending.isEmpty()) {
          return Optional.empty();
        }
        leadersDue = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_WAIT_SECONDS);
      }
      if (admin == null) {
        admin = Admin.create(broker.brokerClientProperties());
      }
      int behind = countLaggingReplicas();
      return behind == 0
          ? Optional.empty()
          : Optional.of(pod + " copies " + behind + " of " + replicas + " partitions");
    } catch (ExecutionException e) {
      // Discard the admin client, so that the next attempt picks up any renewed certificate.
      close();
      return Optional.of(pod + " does not respond: " + e.getCause());
    } catch (IOException | RuntimeException e) {
      return Optional.of("the replicas of " + pod + " are unknown: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(pod + " is stopping");
    }
  }

  void close() {
    if (admin != null) {
      admin.close(Duration.ZERO);
      admin = null;
    }
  }

  private int countLaggingReplicas() throws ExecutionException, InterruptedException {
    List<String> names = new ArrayList<>(pending.keySet());
    int all = 0;
    for (int from = 0; from < names.size(); from += TOPICS_PER_REQUEST) {
      List<String> some = names.subList(from, Math.min(from + TOPICS_PER_REQUEST, names.size()));
      for (Map.Entry<String, KafkaFuture<TopicDescription>> topic :
          admin.describeTopics(some).topicNameValues().entrySet()) {
        int behind = countLaggingReplicas(topic.getValue());
        all += behind;
        if (behind == 0) {
          pending.remove(topic.getKey());
        }
      }
    }
    return all;
  }

  private int countLaggingReplicas(KafkaFuture<TopicDescription> topic)
      throws ExecutionException, InterruptedException {
    int behind = 0;
    try {
      for (TopicPartitionInfo partition : topic.get().partitions()) {
        boolean hasLeader = partition.leader() != null && !partition.leader().isEmpty();
        if (containsThisBroker(partition.replicas())
            && (hasLeader
                ? !containsThisBroker(partition.isr())
                : System.nanoTime() - leadersDue < 0)) {
          behind++;
        }
      }
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
        throw e;
      }
      // The topic was deleted, so it has no replicas to wait for.
    }
    return behind;
  }

  private boolean containsThisBroker(Collection<Node> nodes) {
    return nodes.stream().anyMatch(node -> node.id() == id);
  }

  private Map<String, Integer> countReplicasOnDisk() throws IOException {
    Map<String, Integer> topics = new TreeMap<>();
    for (Path disk : broker.logDirectories()) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(disk)) {
        for (Path entry : entries) {
          String name = entry.getFileName().toString();
          int dash = name.lastIndexOf('-');
          if (dash > 0
              && name.substring(dash + 1).matches("[0-9]+")
              && !name.startsWith("__cluster_metadata-")) {
            topics.merge(name.substring(0, dash), 1, Integer::sum);
          }
        }
      }
    }
    return topics;
  }

  private static boolean acceptsConnections(String address) {
    int colon = address.lastIndexOf(':');
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(
              address.substring(0, colon).replaceAll("[\\[\\]]", ""),
              Integer.parseInt(address.substring(colon + 1))),
          CONNECT_MS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
