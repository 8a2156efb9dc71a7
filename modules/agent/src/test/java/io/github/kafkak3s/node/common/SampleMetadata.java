package io.github.kafkak3s.node.common;

import io.github.kafkak3s.node.evidence.RecordedMetadata;
import java.util.List;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/** Builds a Metadata response about the topic {@code orders}. Broker 1 has the host "kafka-1". */
public final class SampleMetadata {
  private final List<Integer> running;
  private final MetadataResponseData response = new MetadataResponseData();
  private final MetadataResponseTopic topic = new MetadataResponseTopic()
      .setName(RecordedMetadata.PARTITION.topic())
      .setTopicId(RecordedMetadata.PARTITION.topicId());

  public SampleMetadata(List<Integer> running) {
    this.running = running;
    running.forEach(id ->
        response.brokers().add(new MetadataResponseBroker().setNodeId(id).setHost("kafka-" + id)));
    response.topics().add(topic);
  }

  /** Adds the next partition. */
  public SampleMetadata partition(int leader, List<Integer> replicas, List<Integer> inSync) {
    topic
        .partitions()
        .add(new MetadataResponsePartition()
            .setPartitionIndex(topic.partitions().size())
            .setLeaderId(leader)
            .setReplicaNodes(replicas)
            .setIsrNodes(inSync)
            .setOfflineReplicas(
                replicas.stream().filter(id -> !running.contains(id)).toList()));
    return this;
  }

  public SampleMetadata offlinePartition(List<Integer> replicas) {
    return partition(-1, replicas, List.of());
  }

  public MetadataResponseData response() {
    return response;
  }

  public List<PartitionState> partitions() {
    return PartitionState.allIn(response);
  }
}
