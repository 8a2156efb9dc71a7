package io.github.kafkak3s.brokers.local.child;

import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Polls the quorum and partition leaders, and prints these events:
 *
 * <ul>
 *   <li>{@code quorum}, on change: time, quorum leader ID (-1 if no leader responds)
 *   <li>{@code partition}, on change: time, partition, leader ID, replica IDs, in-sync replica IDs
 *   <li>{@code followed}, on every poll in which all voters have caught up: request time
 * </ul>
 */
final class ClusterWatch {
  private static final int TIMEOUT_MS = 2_000;
  private static final long POLL_INTERVAL_MS = 250;

  private final RehearsalClient client;
  private final Admin admin;
  private final Map<String, Object> last = new ConcurrentHashMap<>();

  ClusterWatch(RehearsalClient client, Admin admin) {
    this.client = client;
    this.admin = admin;
    startPollingThread("drill-quorum", this::pollQuorum);
  }

  void watchTopics(Collection<String> topics) {
    List<String> names = List.copyOf(topics);
    startPollingThread("drill-topics", () -> pollTopics(names));
  }

  /** A query that runs repeatedly. */
  private interface PollingTask {
    void poll() throws Exception;
  }

  private static void startPollingThread(String name, PollingTask query) {
    RehearsalClient.startDaemonThread(name, () -> {
      while (true) {
        try {
          query.poll();
        } catch (Exception e) {
          // Keep the last known state: requests are expected to fail while brokers are down.
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_INTERVAL_MS));
      }
    });
  }

  private void pollQuorum() throws Exception {
    long asked = client.now();
    int leader = -1;
    try {
      QuorumInfo quorum = admin
          .describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(TIMEOUT_MS))
          .quorumInfo()
          .get();
      leader = quorum.leaderId();
      if (areVotersCaughtUp(quorum)) {
        client.emit("followed", asked);
      }
    } catch (java.util.concurrent.ExecutionException e) {
      // The request fails if the quorum has no reachable leader, so the leader ID stays -1.
    }
    if (updateState("", leader)) {
      client.emit("quorum", client.now(), leader);
    }
  }

  private static boolean areVotersCaughtUp(QuorumInfo quorum) {
    LongSummaryStatistics ends = quorum.voters().stream()
        .mapToLong(QuorumInfo.ReplicaState::logEndOffset)
        .summaryStatistics();
    return ends.getMin() == ends.getMax();
  }

  private void pollTopics(List<String> names) throws Exception {
    Collection<TopicDescription> topics = admin
        .describeTopics(
            TopicCollection.ofTopicNames(names), new DescribeTopicsOptions().timeoutMs(TIMEOUT_MS))
        .allTopicNames()
        .get()
        .values();
    long now = client.now();
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo each : topic.partitions()) {
        String name = topic.name() + "-" + each.partition();
        int leader = each.leader() == null ? -1 : each.leader().id();
        if (updateState(
            name, List.of(leader, joinNodeIds(each.replicas()), joinNodeIds(each.isr())))) {
          client.emit(
              "partition",
              now,
              name,
              leader,
              joinNodeIds(each.replicas()),
              joinNodeIds(each.isr()));
        }
      }
    }
  }

  private static String joinNodeIds(List<Node> nodes) {
    return nodes.stream().map(node -> Integer.toString(node.id())).collect(Collectors.joining(","));
  }

  /** Stores the state of the quorum or a partition, and returns whether it changed. */
  private boolean updateState(String key, Object state) {
    return !state.equals(last.put(key, state));
  }
}
