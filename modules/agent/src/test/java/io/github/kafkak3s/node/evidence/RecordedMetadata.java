package io.github.kafkak3s.node.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.protocol.ApiMessage;

/** A metadata log in memory, with the records that Kafka writes for the one partition. */
public final class RecordedMetadata {
  public static final TopicIdPartition PARTITION =
      new TopicIdPartition(new Uuid(7, 7), 0, "orders");

  private final List<ApiMessage> records = new ArrayList<>(List.of(new NoOpRecord()));

  public long lastOffset() {
    return records.size() - 1;
  }

  List<ApiMessage> records() {
    return records;
  }

  /** Returns the history of a broker whose log starts at an offset. */
  public ClusterHistory readFrom(int start) {
    ClusterHistory history = new ClusterHistory(start);
    applyTo(history, start);
    return history;
  }

  /** Adds the records from an offset on to a history, and returns the offset of the next record. */
  public int applyTo(ClusterHistory history, int from) {
    for (int offset = from; offset < records.size(); offset++) {
      history.apply(offset, records.get(offset));
    }
    return records.size();
  }

  public void register(int broker) {
    records.add(new RegisterBrokerRecord().setBrokerId(broker));
  }

  public void createPartition(List<Integer> replicas) {
    records.add(new PartitionRecord()
        .setTopicId(PARTITION.topicId())
        .setPartitionId(0)
        .setReplicas(replicas)
        .setIsr(replicas));
  }

  /** Adds a change of the partition, which the caller fills in. */
  public PartitionChangeRecord changePartition() {
    PartitionChangeRecord change =
        new PartitionChangeRecord().setTopicId(PARTITION.topicId()).setPartitionId(0);
    records.add(change);
    return change;
  }

  public void changeConfig(ConfigResource.Type type, String resource, String property) {
    records.add(
        new ConfigRecord().setResourceType(type.id()).setResourceName(resource).setName(property));
  }

  /** Adds a report about the partition, which is the broker's only replica. */
  public void report(int broker, Durability defaults, State state) {
    report(broker, ReplicaReport.of(lastOffset(), defaults, Map.of("orders-0", state)));
  }

  public void report(int broker, ReplicaReport report) {
    String clientId =
        "kafka-k3s-replicas-" + broker + ":" + URLEncoder.encode(report.text(), UTF_8);
    records.add(new ClientQuotaRecord()
        .setKey("controller_mutation_rate")
        .setEntity(List.of(new ClientQuotaRecord.EntityData()
            .setEntityType("client-id")
            .setEntityName(clientId))));
  }
}
