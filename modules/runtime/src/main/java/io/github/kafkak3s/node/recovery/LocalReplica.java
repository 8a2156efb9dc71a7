package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.PartitionLog;
import io.github.kafkak3s.node.election.ReplicaLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * A replica of the {@link LocalBroker} at one moment, with the controller's view of its partition.
 */
final class LocalReplica {

  private final int broker;
  private final TopicIdPartition id;
  private final PartitionRegistration state;
  private final Path directory;
  private final ReplicaLog log;
  private final boolean syncsEveryAppend;
  private final boolean allowsUncleanElections;

  LocalReplica(int broker, TopicIdPartition id, PartitionRegistration state, PartitionLog log)
      throws ReflectiveOperationException {
    this.broker = broker;
    this.id = id;
    this.state = state;
    this.directory = log.directory();
    this.syncsEveryAppend = log.syncsEveryAppend();
    this.allowsUncleanElections = log.allowsUncleanElections();
    long highWatermark = log.highWatermark();
    long end = log.endOffset();
    this.log = ReplicaLog.summary(
        broker, highWatermark, end, log.epochAt(end - 1).orElse(ReplicaLog.NO_EPOCH));
  }

  TopicPartition id() {
    return id.topicPartition();
  }

  /** Returns a name that differs from that of an earlier topic, and does not reveal the topic. */
  String key() {
    return id.topicId() + "/" + id.partition();
  }

  Path directory() {
    return directory;
  }

  ReplicaLog log() {
    return log;
  }

  boolean syncsEveryAppend() {
    return syncsEveryAppend;
  }

  List<Integer> brokers() {
    return IntStream.of(state.replicas).boxed().collect(Collectors.toList());
  }

  Optional<Integer> otherLeader() {
    return Optional.of(state.leader).filter(leader -> leader >= 0 && leader != broker);
  }

  /**
   * Returns whether Kafka can elect this replica before it has caught up with a leader. While the
   * broker is fenced, a replica can lose that status but cannot gain it.
   */
  boolean isTrustedByKafka() {
    return isIn(state.isr) || isIn(state.elr) || isIn(state.lastKnownElr);
  }

  /** Returns whether Kafka would elect any replica, because its topic allows that. */
  boolean awaitsUncleanElection() {
    return allowsUncleanElections && state.leader < 0;
  }

  /** Returns whether Kafka would elect this replica without waiting for another broker. */
  boolean isElectedOnStart() {
    return isIn(state.isr)
        || isIn(state.elr)
        || (isIn(state.lastKnownElr) && state.isr.length == 0 && state.elr.length == 0);
  }

  private boolean isIn(int[] brokers) {
    return IntStream.of(brokers).anyMatch(each -> each == broker);
  }
}
