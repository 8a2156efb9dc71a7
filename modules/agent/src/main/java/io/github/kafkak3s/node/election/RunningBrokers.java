package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.PartitionState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;

/** The connections to the brokers that were running at the start of a round. Not thread-safe. */
final class RunningBrokers implements AutoCloseable {
  private final Map<Integer, ReplicaReader> readers = new TreeMap<>();

  RunningBrokers(MetadataResponseData metadata, Properties client) {
    for (MetadataResponseBroker broker : metadata.brokers()) {
      readers.put(
          broker.nodeId(),
          new ReplicaReader(broker.nodeId(), broker.host() + ":" + broker.port(), client));
    }
  }

  /** Returns the running brokers that have an online replica of a partition. */
  List<ReplicaReader> replicasOf(PartitionState partition) {
    return partition.onlineReplicas().stream()
        .filter(readers::containsKey)
        .map(readers::get)
        .collect(Collectors.toList());
  }

  /** Returns the present state of all partitions, from the first broker that responds. */
  Map<TopicPartition, PartitionState> fetchPartitions() throws IOException {
    IOException failure = new IOException("No broker is running");
    for (ReplicaReader reader : readers.values()) {
      try {
        Map<TopicPartition, PartitionState> partitions = new HashMap<>();
        PartitionState.allIn(reader.fetchMetadata())
            .forEach(each -> partitions.put(each.id(), each));
        return partitions;
      } catch (IOException e) {
        failure = e;
      }
    }
    throw failure;
  }

  @Override
  public void close() {
    readers.values().forEach(ReplicaReader::close);
  }
}
