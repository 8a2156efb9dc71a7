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

/** The replicas on the disks of this broker, and whether they are in sync. Not thread-safe. */
final class OwnReplicas {
  /** Topics of one request: what a broker with thousands of them answers stays small. */
  private static final int AT_ONCE = 500;

  private static final int CONNECT_MS = 1_000;

  /**
   * How long a partition may have no leader until it counts as in sync: its leader may be gone for
   * good, or be the next broker of the same update.
   */
  private static final long LEADER_SECONDS = 60;

  private final ControllerFile broker;
  private final String pod;
  private final int id;

  /** How many replicas of each topic are on the disks, without the topics that were in sync. */
  private Map<String, Integer> open;

  private int replicas;
  private Admin admin;
  private long leadersDue;

  OwnReplicas(ControllerFile broker) {
    this.broker = broker;
    this.pod = broker.pod();
    this.id = broker.nodeId();
  }

  /**
   * Returns what is missing, as a text that is empty while the broker starts; nothing once all of
   * its replicas have been in sync.
   */
  Optional<String> missing() {
    try {
      if (open == null) {
        if (!accepts(broker.brokerAddress())) {
          return Optional.of("");
        }
        // Kafka opens its port after it has made a directory for each replica.
        open = onDisks();
        replicas = open.values().stream().mapToInt(Integer::intValue).sum();
        if (open.isEmpty()) {
          return Optional.empty();
        }
        leadersDue = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_SECONDS);
      }
      if (admin == null) {
        admin = Admin.create(broker.brokerClient());
      }
      int behind = behind();
      return behind == 0
          ? Optional.empty()
          : Optional.of(pod + " copies " + behind + " of " + replicas + " partitions");
    } catch (ExecutionException e) {
      close(); // The next client reads the certificate that is mounted then.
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

  private int behind() throws ExecutionException, InterruptedException {
    List<String> names = new ArrayList<>(open.keySet());
    int all = 0;
    for (int from = 0; from < names.size(); from += AT_ONCE) {
      List<String> some = names.subList(from, Math.min(from + AT_ONCE, names.size()));
      for (Map.Entry<String, KafkaFuture<TopicDescription>> topic :
          admin.describeTopics(some).topicNameValues().entrySet()) {
        int behind = behind(topic.getValue());
        all += behind;
        if (behind == 0) {
          open.remove(topic.getKey());
        }
      }
    }
    return all;
  }

  private int behind(KafkaFuture<TopicDescription> topic)
      throws ExecutionException, InterruptedException {
    int behind = 0;
    try {
      for (TopicPartitionInfo partition : topic.get().partitions()) {
        boolean hasLeader = partition.leader() != null && !partition.leader().isEmpty();
        if (contains(partition.replicas())
            && (hasLeader ? !contains(partition.isr()) : System.nanoTime() - leadersDue < 0)) {
          behind++;
        }
      }
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
        throw e;
      }
      // The topic was deleted.
    }
    return behind;
  }

  private boolean contains(Collection<Node> nodes) {
    return nodes.stream().anyMatch(node -> node.id() == id);
  }

  private Map<String, Integer> onDisks() throws IOException {
    Map<String, Integer> topics = new TreeMap<>();
    for (Path disk : broker.directories()) {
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

  private static boolean accepts(String address) {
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
