package io.github.kafkak3s.node.readiness;

import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionState;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;

/**
 * Checks whether this broker's replicas are in sync, according to the broker's own metadata.
 * {@link MetadataLogCheck} ensures that this metadata is current. Not thread-safe.
 *
 * <p>A replica that a reassignment is still adding does not count, because the partition does not
 * depend on it yet.
 */
public final class LocalReplicaSyncCheck {
  /**
   * The time after a start for which a partition without a leader blocks readiness. The wait is
   * limited, because the partition's leader may be permanently lost, or may be the next broker in
   * the same rolling update.
   */
  private static final long LEADER_WAIT_SECONDS = 60;

  private final String pod;
  private final int id;
  private final NodeConnection broker;

  private boolean hasResponded;
  private boolean hasBeenInSync;
  private long leadersDue;
  private List<PartitionState> partitions = List.of();
  private final Map<Integer, String> brokerAddresses = new HashMap<>();
  private Set<TopicPartition> beingAdded = Set.of();

  public LocalReplicaSyncCheck(NodeProperties node) {
    this.pod = node.pod();
    this.id = node.nodeId();
    this.broker = new NodeConnection(node.brokerAddress(), node.brokerClientProperties());
  }

  /**
   * Returns the reason why the broker is not ready, or empty if its replicas are in sync. The
   * reason is blank while Kafka is still starting.
   */
  public Optional<String> reasonNotReady() {
    MetadataResponseData metadata;
    try {
      metadata = broker.fetchMetadata();
    } catch (IOException e) {
      boolean isStarting =
          !hasResponded && (e instanceof ConnectException || e instanceof UnknownHostException);
      return Optional.of(isStarting ? "" : pod + " does not respond: " + e);
    }
    if (!hasResponded) {
      hasResponded = true;
      leadersDue = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_WAIT_SECONDS);
    }
    brokerAddresses.clear();
    for (MetadataResponseBroker each : metadata.brokers()) {
      brokerAddresses.put(each.nodeId(), each.host() + ":" + each.port());
    }
    partitions = PartitionState.allIn(metadata);
    Optional<String> reason = describeLaggingReplicas();
    if (reason.isEmpty() && metadata.brokers().find(id) == null) {
      return Optional.of(pod + " is fenced by the controller");
    }
    hasBeenInSync |= reason.isEmpty();
    return reason;
  }

  /**
   * Returns the number of partitions in the last response, which determines the cost of a check.
   */
  public int partitionsInCluster() {
    return partitions.size();
  }

  /** Copies the facts of the last response to a view. */
  public void update(ClusterView view) {
    view.setBrokers(brokerAddresses, partitions);
  }

  public void close() {
    broker.close();
  }

  private Optional<String> describeLaggingReplicas() {
    boolean waitsForLeaders = !hasBeenInSync && System.nanoTime() - leadersDue < 0;
    Map<TopicPartition, Integer> leadersOfLagging = new LinkedHashMap<>();
    int replicas = 0;
    for (PartitionState partition : partitions) {
      if (partition.replicas().contains(id)) {
        replicas++;
        if (partition.isOffline() ? waitsForLeaders : !partition.isInSync(id)) {
          leadersOfLagging.put(partition.id(), partition.leader());
        }
      }
    }
    if (!leadersOfLagging.isEmpty()) {
      refreshReplicasBeingAdded();
      leadersOfLagging.keySet().removeAll(beingAdded);
    }
    String counts = leadersOfLagging.size() + " of " + replicas + " partitions";
    return leadersOfLagging.entrySet().stream()
        .findFirst()
        .map(first -> hasBeenInSync
            ? pod + " has fallen out of sync on " + counts + ", such as " + first.getKey()
                + " with leader " + first.getValue()
            : pod + " copies " + counts);
  }

  private void refreshReplicasBeingAdded() {
    ListPartitionReassignmentsResponseData response;
    try {
      response = (ListPartitionReassignmentsResponseData)
          broker.send(new ListPartitionReassignmentsRequest.Builder(
                  new ListPartitionReassignmentsRequestData().setTopics(null))
              .build((short) 0));
    } catch (IOException e) {
      // The broker forwards this request to the active controller, which may be failing over.
      // Keep the previous answer.
      return;
    }
    beingAdded = new HashSet<>();
    for (OngoingTopicReassignment topic : response.topics()) {
      for (OngoingPartitionReassignment partition : topic.partitions()) {
        if (partition.addingReplicas().contains(id)) {
          beingAdded.add(new TopicPartition(topic.name(), partition.partitionIndex()));
        }
      }
    }
  }
}
