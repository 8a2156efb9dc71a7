package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.Leadership;
import java.nio.file.Path;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** A replica of a broker that has loaded its logs and is still fenced, at one moment. */
public final class StartingReplica {

  /** The replica's log, and what the broker's own disk shows about it. */
  public static final class OnDisk {
    final Path directory;
    final ReplicaLog log;
    final long checkpointedOffset;
    final boolean hasRecordedLoss;

    /**
     * Describes a replica's files.
     *
     * @param directory the replica's directory, within its log directory
     * @param checkpointedOffset the high watermark or the recovery point before the restart,
     *     whichever is higher
     * @param hasRecordedLoss whether the disk is new or old, or an earlier decision has found a
     *     loss
     */
    public OnDisk(
        Path directory, ReplicaLog log, long checkpointedOffset, boolean hasRecordedLoss) {
      this.directory = directory;
      this.log = log;
      this.checkpointedOffset = checkpointedOffset;
      this.hasRecordedLoss = hasRecordedLoss;
    }
  }

  final OnDisk disk;
  final Leadership leadership;
  final Set<Integer> outdatedBrokers;
  final boolean syncsEveryAppend;
  final boolean allowsUncleanElections;

  /**
   * Describes a replica.
   *
   * @param outdatedBrokers the brokers that have not been in sync since an unclean election
   */
  public StartingReplica(
      OnDisk disk,
      Leadership leadership,
      Set<Integer> outdatedBrokers,
      boolean syncsEveryAppend,
      boolean allowsUncleanElections) {
    this.disk = disk;
    this.leadership = leadership;
    this.outdatedBrokers = outdatedBrokers;
    this.syncsEveryAppend = syncsEveryAppend;
    this.allowsUncleanElections = allowsUncleanElections;
  }

  public TopicPartition id() {
    return leadership.id().topicPartition();
  }

  public Leadership leadership() {
    return leadership;
  }

  public Path directory() {
    return disk.directory;
  }

  public ReplicaLog log() {
    return disk.log;
  }

  public long checkpointedOffset() {
    return disk.checkpointedOffset;
  }

  /** Returns whether the log ends before an offset that it had reached before the restart. */
  public boolean isShortened() {
    return disk.log.endOffset() < disk.checkpointedOffset;
  }

  /** Returns whether the broker's own disk shows that the replica has lost records. */
  public boolean showsLoss() {
    return disk.hasRecordedLoss || isShortened();
  }

  boolean isTrustedByKafka() {
    return leadership.trusts(disk.log.broker());
  }

  /** Returns whether Kafka could elect the replica as it is, if the broker started now. */
  public boolean isElectable() {
    return isTrustedByKafka() || (allowsUncleanElections && leadership.leader().isEmpty());
  }
}
