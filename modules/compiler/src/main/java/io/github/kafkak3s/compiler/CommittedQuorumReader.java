package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.CommittedQuorumState;
import io.github.kafkak3s.compiler.cluster.TopicHistory;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the KRaft quorum settings from the committed manifests, by matching the text lines that the
 * generator writes.
 */
final class CommittedQuorumReader {
  /**
   * Matches the key of a pod's properties file in a ConfigMap, or a quorum property in that file.
   */
  private static final Pattern POD_FILE_OR_QUORUM_LINE =
      Pattern.compile("(?m)^ {2}(\\S+)\\.properties: \\|$"
          + "|^ {4}controller\\.quorum\\.(voters|bootstrap\\.servers)=(\\S+)$");

  private static final Pattern DEFAULT_FACTOR_LINE =
      Pattern.compile("(?m)^ {4}default\\.replication\\.factor=(\\d{1,9})$");

  private static final String FORMAT_POLICY_KEY = "\n  format.policy: ";
  private static final String NODE_JAR_KEY = "\n  node.jar: ";

  private static final Pattern IMAGE = Pattern.compile("(?m)^ +(?:- )?image: \"?([^\\s\"]+)\"?$");

  private CommittedQuorumReader() {}

  /**
   * Reads the quorum from the text of a cluster's ConfigMaps and StatefulSets.
   *
   * @param allConfigMaps all ConfigMaps of the committed cluster, including those of node pools
   *     that were removed from kafka.yaml
   * @param adoptsCurrentDefaults whether the bundle adopts all current defaults that need no pod
   *     restart
   */
  static CommittedQuorumState read(
      Collection<String> configMaps,
      Collection<String> allConfigMaps,
      Collection<String> statefulSets,
      boolean adoptsCurrentDefaults,
      TopicHistory topics) {
    List<String> data = new ArrayList<>();
    for (String map : configMaps) {
      int end = map.indexOf("\nbinaryData:\n");
      data.add(end < 0 ? map : map.substring(0, end));
    }
    Map<String, String> voters = new TreeMap<>();
    boolean isDynamic = false;
    for (String map : data) {
      String pod = "";
      Matcher line = POD_FILE_OR_QUORUM_LINE.matcher(map);
      while (line.find()) {
        if (line.group(1) != null) {
          pod = line.group(1);
        } else if (line.group(2).equals("voters")) {
          voters.put(pod, line.group(3));
        } else {
          isDynamic = true;
        }
      }
    }
    int replicas = data.stream()
        .flatMap(map -> DEFAULT_FACTOR_LINE.matcher(map).results())
        .mapToInt(factor -> Integer.parseInt(factor.group(1)))
        .max()
        .orElse(Integer.MAX_VALUE);
    boolean isReplicated = StateFile.scan(data).replicatesAllTopics();
    Set<String> images = new HashSet<>();
    for (String set : statefulSets) {
      IMAGE.matcher(set).results().forEach(image -> images.add(image.group(1)));
    }
    boolean isGuardedByPolicy = !adoptsCurrentDefaults
        && configMaps.stream().anyMatch(map -> map.contains(FORMAT_POLICY_KEY))
        && configMaps.stream().noneMatch(map -> map.contains(NODE_JAR_KEY));
    return new CommittedQuorumState(
        voters,
        isDynamic,
        images,
        replicas,
        isReplicated,
        isGuardedByPolicy,
        PlacementReader.read(allConfigMaps),
        topics);
  }
}
