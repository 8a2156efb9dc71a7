package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.internals.FetchedRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Reads the replicas of one broker, although it does not lead them. Kafka allows that for two
 * special replica ids. Not thread-safe.
 */
public final class ReplicaReader implements AutoCloseable {
  /** With this id, ListOffsets returns the log end offset of any replica. */
  private static final int DEBUGGING_REPLICA = -2;

  /** With this id, Fetch reads any replica beyond its high watermark, and changes no state. */
  private static final int FUTURE_LOCAL_REPLICA = -3;

  private static final short LIST_OFFSETS_VERSION = 8;
  private static final short FETCH_VERSION = 12;

  /** The position of the leader epoch in a record batch, after the base offset and the length. */
  private static final int EPOCH_POSITION = 12;

  private final int broker;
  private final NodeConnection connection;
  private final Map<String, Map<String, String>> overridesByTopic = new HashMap<>();

  /** Null unless the connection has failed. Each further partition would wait for a timeout. */
  private IOException failure;

  public ReplicaReader(int broker, String address, Properties client) {
    this.broker = broker;
    this.connection = new NodeConnection(address, client);
  }

  /** Returns the log of a replica, or empty if the broker has no such log online. */
  Optional<ReplicaLog> readLog(TopicPartition partition) throws IOException {
    ListOffsetsPartitionResponse latest =
        listOffset(partition, ListOffsetsRequest.LATEST_TIMESTAMP);
    if (latest.errorCode() != Errors.NONE.code()) {
      return Optional.empty();
    }
    long end = latest.offset();
    PartitionData state = fetch(partition, end);
    long start = state.logStartOffset();
    ListOffsetsPartitionResponse local =
        listOffset(partition, ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP);
    checkError(partition, local.errorCode());
    long localStart = Math.max(start, local.offset());
    ReplicaLog.Epochs epochs =
        offset -> offset < localStart ? ReplicaLog.NO_EPOCH : epochAt(partition, offset);
    int lastEpoch = epochs.at(end - 1);
    if (start < end && localStart == end) {
      // All records are in tiered storage. The broker still knows the epoch in which they end.
      lastEpoch = local.leaderEpoch();
    }
    return Optional.of(new ReplicaLog(
        broker,
        lastEpoch == ReplicaLog.NO_EPOCH ? localStart : start,
        // Only committed records leave the local disk.
        Math.max(state.highWatermark(), localStart),
        end,
        lastEpoch,
        epochs));
  }

  /**
   * Returns the base offset of the first batch that ends at or after an offset, or
   * {@link Long#MAX_VALUE} if there is none. The result is empty if the offset is outside the local
   * log.
   */
  public OptionalLong findBatch(TopicPartition partition, long offset) throws IOException {
    PartitionData data = fetchIgnoringError(partition, offset);
    Errors error = Errors.forCode(data.errorCode());
    if (error == Errors.OFFSET_OUT_OF_RANGE || error == Errors.OFFSET_MOVED_TO_TIERED_STORAGE) {
      return OptionalLong.empty();
    }
    checkError(partition, data.errorCode());
    ByteBuffer batch = FetchedRecords.bytesOf(data);
    return OptionalLong.of(
        batch.remaining() < Long.BYTES ? Long.MAX_VALUE : batch.getLong(batch.position()));
  }

  Map<String, String> overridesOf(String topic) throws IOException {
    if (!overridesByTopic.containsKey(topic)) {
      overridesByTopic.put(topic, connection.fetchOverrides(topic));
    }
    return overridesByTopic.get(topic);
  }

  MetadataResponseData fetchMetadata() throws IOException {
    checkConnection();
    return connection.fetchMetadata();
  }

  private ListOffsetsPartitionResponse listOffset(TopicPartition partition, long timestamp)
      throws IOException {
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
    return ((ListOffsetsResponseData) send(request))
        .topics()
        .get(0)
        .partitions()
        .get(0);
  }

  private int epochAt(TopicPartition partition, long offset) throws IOException {
    ByteBuffer batch = FetchedRecords.bytesOf(fetch(partition, offset));
    return batch.hasRemaining()
        ? batch.getInt(batch.position() + EPOCH_POSITION)
        : ReplicaLog.NO_EPOCH;
  }

  /** Fetches one batch. Kafka returns the first batch whole, even if it exceeds the size limit. */
  private PartitionData fetch(TopicPartition partition, long offset) throws IOException {
    PartitionData data = fetchIgnoringError(partition, offset);
    checkError(partition, data.errorCode());
    return data;
  }

  private PartitionData fetchIgnoringError(TopicPartition partition, long offset)
      throws IOException {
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
    FetchResponseData response = (FetchResponseData) send(new FetchRequest(request, FETCH_VERSION));
    if (response.responses().isEmpty()) {
      throw new IOException("broker " + broker + " has throttled a fetch of " + partition);
    }
    return response.responses().get(0).partitions().get(0);
  }

  private void checkError(TopicPartition partition, short code) throws IOException {
    if (code != Errors.NONE.code()) {
      throw new IOException(
          "broker " + broker + " cannot read " + partition + ": " + Errors.forCode(code));
    }
  }

  private ApiMessage send(AbstractRequest request) throws IOException {
    checkConnection();
    try {
      return connection.sendIgnoringErrors(request);
    } catch (IOException e) {
      failure = new IOException("broker " + broker + " does not respond: " + e.getMessage(), e);
      throw failure;
    }
  }

  /** Returns whether the broker has not responded to a request. */
  public boolean hasFailed() {
    return failure != null;
  }

  private void checkConnection() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
