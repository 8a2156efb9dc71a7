package io.github.kafkak3s.backup;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The table of contents of a snapshot. It lists every topic of the cluster, and the partitions
 * whose segments are in this snapshot.
 *
 * <p>This is a stored format: later releases must read it. Increase {@link #FORMAT_VERSION} for any
 * change that an earlier release would misread.
 */
final class Manifest {
  static final String FILE = "manifest.properties";

  private static final String FORMAT_VERSION = "1";

  private final PropertyTree tree;

  Manifest() {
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

  String toPropertiesText() throws IOException {
    return tree.toPropertiesText();
  }

  Set<String> topicNames() {
    return tree.child("topic").childNames();
  }

  Optional<Topic> topic(String name) {
    PropertyTree topic = tree.child("topic").child(name);
    return topic.has("id") ? Optional.of(new Topic(topic)) : Optional.empty();
  }

  Topic addTopic(String name, String id, int partitions, int replicas, Map<String, String> config) {
    PropertyTree topic = tree.child("topic").child(name);
    topic.put("id", id);
    topic.put("partitions", partitions);
    topic.put("replicas", replicas);
    config.forEach(topic.child("config")::put);
    return new Topic(topic);
  }

  /** A topic at the time of the backup. */
  static final class Topic {
    private final PropertyTree tree;

    private Topic(PropertyTree tree) {
      this.tree = tree;
    }

    /**
     * Returns Kafka's topic id, which distinguishes this topic from a deleted topic with the same
     * name.
     */
    String id() {
      return tree.getString("id");
    }

    int partitionCount() {
      return (int) tree.getLong("partitions");
    }

    int replicationFactor() {
      return (int) tree.getLong("replicas");
    }

    /** Returns the config properties that were set on the topic itself. */
    Map<String, String> config() {
      return tree.child("config").toMap();
    }

    /**
     * Returns the partition with the given number, or empty if its segments are not in this
     * snapshot.
     */
    Optional<Partition> partition(int number) {
      PropertyTree partition = tree.child(number);
      return partition.has("end") ? Optional.of(new Partition(partition)) : Optional.empty();
    }

    Partition addPartition(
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
  static final class Partition {
    private final PropertyTree tree;

    private Partition(PropertyTree tree) {
      this.tree = tree;
    }

    /**
     * Returns the parent of this partition's directory, as a path inside the snapshot. The
     * partition's directory is named after the partition number.
     */
    String parentDirectory() {
      return tree.getString("parent");
    }

    long startOffset() {
      return tree.getLong("start");
    }

    /** Returns the offset at which the backup ends. The segments may continue beyond it. */
    long endOffset() {
      return tree.getLong("end");
    }

    /** Returns the number of segment files that the backup tried to save, or 0 if unknown. */
    long segmentCount() {
      return tree.has("segments") ? tree.getLong("segments") : 0;
    }

    long sizeInBytes() {
      return tree.getLong("bytes");
    }

    /** Returns the committed offsets by consumer group, without leader epochs. */
    Map<String, OffsetAndMetadata> groupOffsets() {
      Map<String, OffsetAndMetadata> offsets = new TreeMap<>();
      tree.child("group").toMap().forEach((group, value) -> {
        String[] fields = value.split(" ", 2);
        offsets.put(group, new OffsetAndMetadata(Long.parseLong(fields[0]), fields[1]));
      });
      return offsets;
    }

    void addGroupOffset(String group, OffsetAndMetadata offset) {
      tree.child("group").put(group, offset.offset() + " " + offset.metadata());
    }
  }
}
