package io.github.kafkak3s.node.election;

import io.github.kafkak3s.program.admin.BrokerChannel;
import io.github.kafkak3s.program.admin.TopicConfigQuery;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Reads the replicas of one broker, although it does not lead them. Kafka allows that for two
 * special replica ids. Not thread-safe.
 */
final class ReplicaReader implements AutoCloseable {
  /** With this id, ListOffsets returns the log end offset of any replica. */
  private static final int DEBUGGING_REPLICA = -2;

  /** With this id, Fetch reads any replica beyond its high watermark, and changes no state. */
  private static final int FUTURE_LOCAL_REPLICA = -3;

  private static final short LIST_OFFSETS_VERSION = 7;
  private static final short FETCH_VERSION = 12;

  /** The position of the leader epoch in a record batch, after the base offset and the length. */
  private static final int EPOCH_POSITION = 12;

  private final int broker;
  private final BrokerChannel channel;
  private final Map<String, Map<String, String>> topicConfigs = new HashMap<>();

  ReplicaReader(Node broker, Properties client) {
    this.broker = broker.id();
    this.channel = new BrokerChannel(broker.host(), broker.port(), Elections.CLIENT_ID, client);
  }

  /** Returns the log of a replica, or empty if the broker cannot read that replica now. */
  Optional<ReplicaLog> readLog(TopicPartition partition) throws IOException, InterruptedException {
    ListOffsetsPartitionResponse latest =
        listOffset(partition, ListOffsetsRequest.LATEST_TIMESTAMP);
    if (latest.errorCode() != Errors.NONE.code()) {
      return Optional.empty();
    }
    long end = latest.offset();
    PartitionData state = fetch(partition, end);
    int lastEpoch =
        state.logStartOffset() < end ? epochAt(partition, end - 1) : ReplicaLog.NO_EPOCH;
    return Optional.of(new ReplicaLog(
        broker, end, state.highWatermark(), lastEpoch, offset -> epochAt(partition, offset)));
  }

  /** Returns whether the broker syncs every append to a topic. */
  boolean syncsEveryAppend(String topic) throws IOException, InterruptedException {
    return TopicConfigQuery.syncsEveryAppend(configOf(topic));
  }

  int minIsr(String topic) throws IOException, InterruptedException {
    return Integer.parseInt(
        configOf(topic).getOrDefault(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1"));
  }

  private Map<String, String> configOf(String topic) throws IOException, InterruptedException {
    if (!topicConfigs.containsKey(topic)) {
      topicConfigs.put(topic, TopicConfigQuery.fetchEffectiveConfig(channel, topic));
    }
    return topicConfigs.get(topic);
  }

  private ListOffsetsPartitionResponse listOffset(TopicPartition partition, long timestamp)
      throws IOException, InterruptedException {
    ListOffsetsTopic topic = new ListOffsetsTopic().setName(partition.topic());
    topic
        .partitions()
        .add(new ListOffsetsPartition()
            .setPartitionIndex(partition.partition())
            .setTimestamp(timestamp));
    ListOffsetsRequest request = ListOffsetsRequest.Builder.forReplica(
            LIST_OFFSETS_VERSION, DEBUGGING_REPLICA)
        .setTargetTimes(List.of(topic))
        .build(LIST_OFFSETS_VERSION);
    ListOffsetsResponseData response =
        (ListOffsetsResponseData) channel.send(request).data();
    return response.topics().get(0).partitions().get(0);
  }

  private int epochAt(TopicPartition partition, long offset)
      throws IOException, InterruptedException {
    ByteBuffer batch = recordsOf(fetch(partition, offset));
    return batch.hasRemaining()
        ? batch.getInt(batch.position() + EPOCH_POSITION)
        : ReplicaLog.NO_EPOCH;
  }

  /** Fetches one batch. Kafka returns the first batch whole, even if it exceeds the size limit. */
  private PartitionData fetch(TopicPartition partition, long offset)
      throws IOException, InterruptedException {
    FetchTopic topic = new FetchTopic().setTopic(partition.topic());
    topic
        .partitions()
        .add(new FetchPartition()
            .setPartition(partition.partition())
            .setFetchOffset(offset)
            .setPartitionMaxBytes(1));
    FetchRequestData request = new FetchRequestData()
        .setReplicaId(FUTURE_LOCAL_REPLICA)
        .setMaxBytes(1)
        .setTopics(List.of(topic));
    FetchResponseData response = (FetchResponseData)
        channel.send(new FetchRequest(request, FETCH_VERSION)).data();
    if (response.responses().isEmpty()) {
      throw new IOException("broker " + broker + " has throttled a fetch of " + partition);
    }
    PartitionData data = response.responses().get(0).partitions().get(0);
    if (data.errorCode() != Errors.NONE.code()) {
      throw new IOException("broker " + broker + " cannot read " + partition + ": "
          + Errors.forCode(data.errorCode()));
    }
    return data;
  }

  /**
   * Uses reflection, because the record classes are in different packages in different releases.
   */
  private static ByteBuffer recordsOf(PartitionData data) throws IOException {
    try {
      Object records = PartitionData.class.getMethod("records").invoke(data);
      return records == null
          ? ByteBuffer.allocate(0)
          : (ByteBuffer) records.getClass().getMethod("buffer").invoke(records);
    } catch (ReflectiveOperationException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() {
    channel.close();
  }
}
