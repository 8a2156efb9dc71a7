package io.github.kafkak3s.e2e;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Measures on the brokers' disks how many bytes were copied between brokers, independently of the
 * provisioner. The measurement needs a long {@code log.segment.delete.delay.ms}, so that the files
 * of deleted replicas and cancelled reassignments stay on disk.
 */
final class ReplicaCopyMeter {
  /** A log segment. Its inode identifies it when Kafka renames the directory for deletion. */
  private record Segment(String pod, String inode, long bytes, String path) {
    boolean isLive() {
      return !path.contains("-delete/") && !path.contains("-stray/");
    }
  }

  private final TestNamespace namespace;
  private final List<String> topics;
  private final Map<String, Long> countedBytes = new HashMap<>();

  /** Creates a meter for topics that no client writes to during the measurement. */
  ReplicaCopyMeter(TestNamespace namespace, List<String> topics) {
    this.namespace = namespace;
    this.topics = topics;
  }

  /** Returns the bytes that each pod has received since the last call. */
  Map<String, Long> takeCopiedBytes() {
    Map<String, Long> copied = new HashMap<>();
    for (JsonNode pod : namespace.list("pods")) {
      if (pod.at("/metadata/labels").has("kafka-k3s/node")) {
        for (Segment segment : listSegments(pod.at("/metadata/name").asString())) {
          Long before = countedBytes.put(segment.pod() + " " + segment.inode(), segment.bytes());
          copied.merge(segment.pod(), segment.bytes() - (before == null ? 0 : before), Long::sum);
        }
      }
    }
    return copied;
  }

  /** Forgets the files of a pod whose disk was replaced, because inodes are reused. */
  void forgetPodFiles(String pod) {
    countedBytes.keySet().removeIf(key -> key.startsWith(pod + " "));
  }

  /**
   * Returns the total size of a pod's replicas of the topics whose names start with the given
   * prefix.
   */
  long liveBytes(String pod, String topicPrefix) {
    return listSegments(pod).stream()
        .filter(segment -> segment.isLive() && segment.path().startsWith(topicPrefix))
        .mapToLong(Segment::bytes)
        .sum();
  }

  private List<Segment> listSegments(String pod) {
    String listing = namespace.exec(
        pod,
        "kafka",
        "cd " + TestCluster.METADATA_LOG_DIRECTORY + "/.. && stat -c '%i %s %n' */*.log");
    List<Segment> segments = new ArrayList<>();
    for (String line : listing.lines().toList()) {
      String[] fields = line.split(" ", 3);
      if (topics.stream().anyMatch(topic -> fields[2].startsWith(topic + "-"))) {
        segments.add(new Segment(pod, fields[0], Long.parseLong(fields[1]), fields[2]));
      }
    }
    return segments;
  }
}
