package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.CommittedPlacement;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the {@link CommittedPlacement} by matching the lines that the generator writes, which also
 * works on files with merge conflicts.
 */
final class PlacementReader {
  private static final Pattern BROKER_POD_AND_NODE_ID = Pattern.compile(
      " {2}(\\S+)\\.properties: \\|\n {4}process\\.roles=broker\\S*\n {4}node\\.id=(\\d{1,9})\n");

  private static final Pattern BROKER_CHANGE_LINE =
      Pattern.compile("(?m)^ {4}(added|drain|removed) (\\d{1,9})$");

  private static final Pattern TOPIC_LINE = Pattern.compile(
      "(?m)^ {4}(?:topic|shrink) (\\S++)(?! absent)(?: partitions=\\d+)?(?: (?:replicas|from)=(\\d{1,9}))?");

  private static final Pattern INTERNAL_REPLICATION_FACTOR_LINE = Pattern.compile(
      " {4}((?:offsets\\.topic|transaction\\.state\\.log|share\\.coordinator\\.state\\.topic)"
          + "\\.replication\\.factor)=(\\d{1,9})\\n");

  private static final String INTERNAL_TOPIC_LINE = "\n    replicate __consumer_offsets ";

  private PlacementReader() {}

  /**
   * Reads the brokers and replication factors from the text of a cluster's ConfigMaps.
   *
   * @param defaultFactor the committed default replication factor; {@code Integer.MAX_VALUE} if
   *     unknown
   */
  static CommittedPlacement read(Collection<String> configMaps, int defaultFactor) {
    Map<String, Integer> brokers = new HashMap<>();
    Set<Integer> addedOrDraining = new HashSet<>();
    Set<Integer> removed = new HashSet<>();
    Map<String, Integer> factors = new HashMap<>();
    Map<String, Integer> internalFactors = new HashMap<>();
    for (String map : configMaps) {
      int jar = map.indexOf("\nbinaryData:\n");
      String data = jar < 0 ? map : map.substring(0, jar + 1);
      for (Matcher broker = BROKER_POD_AND_NODE_ID.matcher(data); broker.find(); ) {
        brokers.put(broker.group(1), Integer.valueOf(broker.group(2)));
      }
      for (Matcher line = BROKER_CHANGE_LINE.matcher(data); line.find(); ) {
        Set<Integer> ids = line.group(1).equals("removed") ? removed : addedOrDraining;
        ids.add(Integer.valueOf(line.group(2)));
      }
      for (Matcher line = INTERNAL_REPLICATION_FACTOR_LINE.matcher(data); line.find(); ) {
        internalFactors.merge(line.group(1), Integer.valueOf(line.group(2)), Math::max);
      }
      for (Matcher line = TOPIC_LINE.matcher(data); line.find(); ) {
        int factor = line.group(2) == null ? defaultFactor : Integer.parseInt(line.group(2));
        if (factor < Integer.MAX_VALUE) {
          factors.merge(line.group(1), factor, Math::max);
        }
      }
    }
    return new CommittedPlacement(
        brokers,
        addedOrDraining,
        removed,
        factors,
        internalFactors,
        configMaps.stream().anyMatch(map -> map.contains(INTERNAL_TOPIC_LINE)));
  }
}
