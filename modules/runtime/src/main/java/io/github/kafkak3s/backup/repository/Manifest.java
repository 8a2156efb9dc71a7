package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The table of contents of a snapshot. It lists every topic of the cluster, the position of every
 * partition at one moment, and the partitions whose segments are in this snapshot. The first
 * release recorded only the positions of those partitions.
 *
 * <p>This is a stored format: later releases must read it. Increase {@link #FORMAT_VERSION} for any
 * change that an earlier release would misread.
 */
public final class Manifest {
  public static final String FILE = "manifest.properties";

  private static final String FORMAT_VERSION = "1";

  /** The brokers create this topic for tiered storage, but list it like a user's topic. */
  private static final String REMOTE_LOG_METADATA = "__remote_log_metadata";

  private final PropertyTree tree;

  public Manifest() {
    this(new PropertyTree());
    tree.put("format", FORMAT_VERSION);
  }

  private Manifest(PropertyTree tree) {
    this.tree = tree;
  }

  static Manifest parse(String text) throws IOException {
    PropertyTree tree = PropertyTree.parse(text);
    if (!tree.getString("format").equals(FORMAT_VERSION)) {
      throw new BackupException("The backup has format version \"" + tree.getString("format")
          + "\", but this release reads version " + FORMAT_VERSION + ". Upgrade the plugin and run"
          + " mvn kafka-k3s:generate.");
    }
    return new Manifest(tree);
  }

  public String toPropertiesText() throws IOException {
    return tree.toPropertiesText();
  }

  /** Returns whether a topic belongs to one cluster, so that it is neither saved nor restored. */
  public static boolean isSystemTopic(String name) {
    return name.equals(BackupLedger.TOPIC) || name.equals(REMOTE_LOG_METADATA);
  }

  /** Returns whether the manifest has the positions of the partitions of all brokers. */
  boolean hasWholeCluster() {
    return tree.has("wholeCluster");
  }

  public void markWholeCluster() {
    tree.put("wholeCluster", true);
  }

  public Set<String> topicNames() {
    Set<String> names = tree.child("topic").childNames();
    names.removeIf(Manifest::isSystemTopic);
    return names;
  }

  /** Returns the declared topics that had vanished, so that only earlier backups have them. */
  public Set<String> vanishedTopics() {
    return tree.child("vanished").childNames();
  }

  public void addVanishedTopic(String name) {
    tree.child("vanished").put(name, true);
  }

  public Optional<Topic> topic(String name) {
    PropertyTree topic = tree.child("topic").child(name);
    return topic.has("id") ? Optional.of(new Topic(topic)) : Optional.empty();
  }

  public Topic addTopic(
      String name, String id, int partitions, int replicas, Map<String, String> config) {
    PropertyTree topic = tree.child("topic").child(name);
    topic.put("id", id);
    topic.put("partitions", partitions);
    topic.put("replicas", replicas);
    config.forEach(topic.child("config")::put);
    return new Topic(topic);
  }

  /** The offsets of a partition and of its consumer groups at the moment of the backup. */
  public static final class Position {
    public final long startOffset;
    public final long endOffset;

    /** The committed offsets by group, without leader epochs. */
    final Map<String, OffsetAndMetadata> groupOffsets;

    public Position(long startOffset, long endOffset, Map<String, OffsetAndMetadata> groupOffsets) {
      this.startOffset = startOffset;
      this.endOffset = endOffset;
      this.groupOffsets = groupOffsets;
    }
  }

  /** A topic at the time of the backup. */
  public static final class Topic {
    private final PropertyTree tree;

    private Topic(PropertyTree tree) {
      this.tree = tree;
    }

    /**
     * Returns Kafka's topic id, which distinguishes this topic from a deleted topic with the same
     * name.
     */
    public String id() {
      return tree.getString("id");
    }

    public int partitionCount() {
      return (int) tree.getLong("partitions");
    }

    int replicationFactor() {
      return (int) tree.getLong("replicas");
    }

    /** Returns the config properties that were set on the topic itself. */
    public Map<String, String> config() {
      return tree.child("config").toMap();
    }

    /**
     * Returns the partition with the given number, or empty if its segments are not in this
     * snapshot.
     */
    public Optional<Partition> partition(int number) {
      PropertyTree partition = tree.child(number);
      return partition.has("end") ? Optional.of(new Partition(partition)) : Optional.empty();
    }

    /** Returns whether the topic is compacted, by its own config or by the broker's default. */
    boolean isCompacted() {
      return tree.has("compacted");
    }

    /** Returns whether a restore had suspended the topic's retention. */
    public boolean isRetentionSuspended() {
      return tree.has("suspended");
    }

    public void markRetentionSuspended() {
      tree.put("suspended", true);
    }

    /** Records the effective retention of a topic that is not compacted and has a time limit. */
    public void setRetention(long millis, long bytes) {
      tree.put("retentionMs", millis);
      tree.put("retentionBytes", bytes < 0 ? Long.MAX_VALUE : bytes);
    }

    Optional<Long> retentionMillis() {
      return tree.has("retentionMs") ? Optional.of(tree.getLong("retentionMs")) : Optional.empty();
    }

    /** Requires that the topic has {@link #retentionMillis}. */
    long retentionBytes() {
      return tree.getLong("retentionBytes");
    }

    /**
     * Returns the {@code offset} and {@code timestamp} that {@link EarlyDeletions} watches, if any.
     */
    PropertyTree youngRecord(int number) {
      return tree.child(number).child("young");
    }

    public void markCompacted() {
      tree.put("compacted", true);
    }

    /** Returns the last restore point before the topic was created again or lost records. */
    Optional<Instant> lastIntactRestorePoint() {
      return tree.has("lastIntact")
          ? Optional.of(Instant.parse(tree.getString("lastIntact")))
          : Optional.empty();
    }

    void setLastIntactRestorePoint(Instant point) {
      tree.put("lastIntact", point);
    }

    /** Returns the position of a partition, or empty if the backup did not record it. */
    public Optional<Position> position(int number) {
      PropertyTree partition = tree.child(number);
      if (!partition.has("position")) {
        return partition(number)
            .map(each ->
                new Position(each.startOffset(), each.endOffset(), groupOffsets(partition)));
      }
      String[] range = partition.getString("position").split(" ", 2);
      return Optional.of(new Position(
          Long.parseLong(range[0]), Long.parseLong(range[1]), groupOffsets(partition)));
    }

    /** Returns the number of offsets in the partitions whose position is recorded. */
    public long offsetCount() {
      long count = 0;
      for (int number = 0; number < partitionCount(); number++) {
        count += position(number).map(each -> each.endOffset - each.startOffset).orElse(0L);
      }
      return count;
    }

    private static Map<String, OffsetAndMetadata> groupOffsets(PropertyTree partition) {
      Map<String, OffsetAndMetadata> offsets = new TreeMap<>();
      partition.child("group").toMap().forEach((group, value) -> {
        String[] fields = value.split(" ", 2);
        offsets.put(group, new OffsetAndMetadata(Long.parseLong(fields[0]), fields[1]));
      });
      return offsets;
    }

    /** Returns the timestamp of a partition's record at offset 0, or -1 if there is none. */
    public long origin(int number) {
      return tree.child(number).has("origin") ? tree.child(number).getLong("origin") : -1;
    }

    /**
     * Returns whether a partition was refilled since. Earlier releases recorded no {@link Origins}.
     */
    public boolean wasRefilled(int number, long currentOrigin) {
      return tree.child(number).has("origin")
          && position(number).filter(each -> each.endOffset > 0).isPresent()
          && Origins.wasRefilled(origin(number), currentOrigin, this);
    }

    public void setOrigin(int number, long timestamp) {
      tree.child(number).put("origin", timestamp);
    }

    public void addPosition(int number, Position position) {
      PropertyTree partition = tree.child(number);
      partition.put("position", position.startOffset + " " + position.endOffset);
      position.groupOffsets.forEach((group, offset) ->
          partition.child("group").put(group, offset.offset() + " " + offset.metadata()));
    }

    public Partition addPartition(
        int number, String parent, long start, long end, long bytes, int segments) {
      PropertyTree partition = tree.child(number);
      partition.put("parent", parent);
      partition.put("start", start);
      partition.put("end", end);
      partition.put("bytes", bytes);
      partition.put("segments", segments);
      return new Partition(partition);
    }
  }

  /** A partition whose segments are in the snapshot. */
  public static final class Partition {
    private final PropertyTree tree;

    private Partition(PropertyTree tree) {
      this.tree = tree;
    }

    /**
     * Returns the parent of this partition's directory, as a path inside the snapshot. The
     * partition's directory is named after the partition number.
     */
    public String parentDirectory() {
      return tree.getString("parent");
    }

    long startOffset() {
      return tree.getLong("start");
    }

    /** Returns the offset at which the backup ends. The segments may continue beyond it. */
    public long endOffset() {
      return tree.getLong("end");
    }

    /** Returns the number of segment files that the backup tried to save, or 0 if unknown. */
    public long segmentCount() {
      return tree.has("segments") ? tree.getLong("segments") : 0;
    }

    public long sizeInBytes() {
      return tree.getLong("bytes");
    }

    /** Returns the base offset of the first segment, which may be below the start offset. */
    long firstSegmentOffset() {
      return tree.has("first") ? tree.getLong("first") : startOffset();
    }

    /** Returns the base offset of the active segment. Compaction has not read beyond it. */
    long activeSegmentOffset() {
      return tree.has("active") ? tree.getLong("active") : endOffset();
    }

    /**
     * Returns whether a {@code retention.bytes} makes Kafka delete the first segment. Earlier
     * releases did not record that segment's size, so any excess counts for their backups.
     */
    public boolean losesSegmentAt(long limit) {
      long first = tree.has("firstBytes") ? tree.getLong("firstBytes") : 1;
      return sizeInBytes() - first >= limit;
    }

    public void setFirstSegmentBytes(long bytes) {
      tree.put("firstBytes", bytes);
    }

    public void setSegmentOffsets(long first, long active) {
      tree.put("first", first);
      tree.put("active", active);
    }
  }
}
