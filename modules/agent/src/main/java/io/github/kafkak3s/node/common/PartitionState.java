package io.github.kafkak3s.node.common;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/** A partition as a broker's metadata describes it. */
public final class PartitionState {
  private final TopicIdPartition id;
  private final MetadataResponsePartition state;

  private PartitionState(MetadataResponseTopic topic, MetadataResponsePartition state) {
    this.id = new TopicIdPartition(topic.topicId(), state.partitionIndex(), topic.name());
    this.state = state;
  }

  public static List<PartitionState> allIn(MetadataResponseData metadata) {
    List<PartitionState> partitions = new ArrayList<>();
    for (MetadataResponseTopic topic : metadata.topics()) {
      topic.partitions().forEach(each -> partitions.add(new PartitionState(topic, each)));
    }
    return partitions;
  }

  public static List<PartitionState> offlineAmong(List<PartitionState> partitions) {
    return partitions.stream().filter(PartitionState::isOffline).collect(Collectors.toList());
  }

  public TopicPartition id() {
    return id.topicPartition();
  }

  /** Returns an id that differs from that of an earlier topic with the same name. */
  public TopicIdPartition uniqueId() {
    return id;
  }

  public int leader() {
    return state.leaderId();
  }

  public int leaderEpoch() {
    return state.leaderEpoch();
  }

  public boolean isOffline() {
    return state.leaderId() < 0;
  }

  public List<Integer> replicas() {
    return state.replicaNodes();
  }

  public boolean isInSync(int broker) {
    return state.isrNodes().contains(broker);
  }

  /** Returns the replicas whose broker is fenced, or whose log directory is offline. */
  public List<Integer> offlineReplicas() {
    return state.offlineReplicas();
  }

  /** Returns the replicas whose broker is not fenced and whose log directory is online. */
  public List<Integer> onlineReplicas() {
    List<Integer> online = new ArrayList<>(replicas());
    online.removeAll(state.offlineReplicas());
    return online;
  }
}
