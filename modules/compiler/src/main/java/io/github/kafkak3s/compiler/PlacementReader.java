package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.CommittedPlacement;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.Collection;
import java.util.HashMap;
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

  private static final Pattern INTERNAL_REPLICATION_FACTOR_LINE = Pattern.compile(
      " {4}((?:offsets\\.topic|transaction\\.state\\.log|share\\.coordinator\\.state\\.topic)"
          + "\\.replication\\.factor)=(\\d{1,9})\\n");

  private PlacementReader() {}

  /** Reads the brokers and replication factors from the text of a cluster's ConfigMaps. */
  static CommittedPlacement read(Collection<String> configMaps) {
    Map<String, Integer> brokers = new HashMap<>();
    Map<String, Integer> internalFactors = new HashMap<>();
    for (String map : configMaps) {
      int jar = map.indexOf("\nbinaryData:\n");
      String data = jar < 0 ? map : map.substring(0, jar + 1);
      for (Matcher broker = BROKER_POD_AND_NODE_ID.matcher(data); broker.find(); ) {
        brokers.put(broker.group(1), Integer.valueOf(broker.group(2)));
      }
      for (Matcher line = INTERNAL_REPLICATION_FACTOR_LINE.matcher(data); line.find(); ) {
        internalFactors.merge(line.group(1), Integer.valueOf(line.group(2)), Math::max);
      }
    }
    StateFile state = StateFile.scan(configMaps);
    Set<Integer> addedOrDraining = state.nodeIds(Kind.ADDED);
    addedOrDraining.addAll(state.nodeIds(Kind.DRAIN));
    return new CommittedPlacement(
        brokers,
        addedOrDraining,
        state.nodeIds(Kind.REMOVED),
        internalFactors,
        state.has(Kind.REPLICATE, "__consumer_offsets"));
  }
}
