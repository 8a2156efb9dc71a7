package io.github.kafkak3s.core.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The last step of a Kafka upgrade, which gives a running cluster the feature levels of a new
 * cluster. It cannot be undone.
 *
 * @param currentLevels the cluster's level of each feature; a missing feature is at level 0
 * @param target the metadata version to upgrade to, such as {@code 4.3}
 */
public record FeatureUpgrade(Map<String, Integer> currentLevels, String target) {
  public static final String METADATA_VERSION = "metadata.version";

  private static final Map<String, String> PURPOSES = Map.of(
      "group.version", "group.protocol=consumer",
      "share.version", "share groups",
      "streams.version", "group.protocol=streams");

  /** Returns the target level of each feature that is below it. */
  public SortedMap<String, Integer> missingLevels() {
    SortedMap<String, Integer> levels = MetadataVersions.featureLevelsOf(target);
    levels
        .entrySet()
        .removeIf(each -> currentLevels.getOrDefault(each.getKey(), 0) >= each.getValue());
    return levels;
  }

  /** Describes the missing levels, except that of the metadata version. */
  public List<String> describeFeatures() {
    List<String> features = new ArrayList<>();
    missingLevels().forEach((name, level) -> {
      if (PURPOSES.containsKey(name) && currentLevels.getOrDefault(name, 0) == 0) {
        features.add("%s=%s (%s)".formatted(name, level, PURPOSES.get(name)));
      } else if (!name.equals(METADATA_VERSION)) {
        features.add(name + "=" + level);
      }
    });
    return features;
  }

  /**
   * Returns the arguments of {@code kafka-features.sh}. They avoid {@code --release-version}, which
   * would also convert a static quorum to a dynamic quorum.
   */
  public String toolArguments() {
    StringBuilder arguments = new StringBuilder("upgrade --metadata " + target);
    missingLevels().forEach((name, level) -> {
      if (!name.equals(METADATA_VERSION)) {
        arguments.append(" --feature ").append(name).append('=').append(level);
      }
    });
    return arguments.toString();
  }
}
