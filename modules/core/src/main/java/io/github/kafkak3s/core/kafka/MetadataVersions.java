package io.github.kafkak3s.core.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The metadata versions that disks can be formatted with. The data is in {@link KafkaReleases}, and
 * is taken from {@code org.apache.kafka.server.common.MetadataVersion}.
 */
public final class MetadataVersions {
  /** Each metadata version, followed by the feature levels that it enables. */
  private static final List<String[]> VERSIONS_OLDEST_FIRST = buildVersionTable();

  private static final int OLDEST_FEATURE_LEVEL = 7;

  private MetadataVersions() {}

  private static List<String[]> buildVersionTable() {
    List<String[]> versions = new ArrayList<>();
    for (KafkaReleases.ReleaseLine line : KafkaReleases.LINES) {
      for (String metadata : line.metadataVersions()) {
        versions.add((line.number() + "-" + metadata).split(" "));
      }
    }
    return versions;
  }

  /**
   * Returns why a release cannot format a disk with a metadata version, or empty if it can.
   *
   * @param version a version such as {@code 4.3-IV0}, or {@code 4.3} for the newest in that release
   */
  public static Optional<String> findProblem(KafkaRelease release, String version) {
    String newest = release.metadataVersion();
    return indexOfVersion(version) >= 0 && compare(version, newest) <= 0
        ? Optional.empty()
        : Optional.of(
            "Kafka %s cannot format a disk with metadata version %s. It supports the versions %s to %s"
                .formatted(release.version(), version, VERSIONS_OLDEST_FIRST.get(0)[0], newest));
  }

  /**
   * Compares two metadata versions such as {@code 4.3-IV0} or {@code 4.3}. Unknown versions sort
   * first.
   */
  public static int compare(String one, String other) {
    return Integer.compare(indexOfVersion(one), indexOfVersion(other));
  }

  /**
   * Returns the feature levels, including {@code metadata.version}, of a cluster formatted with the
   * given version. {@code kraft.version} is excluded: it stays 0 with a static quorum and can never
   * be lowered.
   */
  public static SortedMap<String, Integer> featureLevelsOf(String version) {
    SortedMap<String, Integer> levels = new TreeMap<>();
    levels.put("metadata.version", indexOfVersion(version) + OLDEST_FEATURE_LEVEL);
    for (String[] words : VERSIONS_OLDEST_FIRST.subList(0, indexOfVersion(version) + 1)) {
      for (int i = 1; i < words.length; i++) {
        String[] feature = words[i].split("=");
        levels.put(feature[0], Integer.valueOf(feature[1]));
      }
    }
    return levels;
  }

  private static int indexOfVersion(String version) {
    int position = -1;
    for (int i = 0; i < VERSIONS_OLDEST_FIRST.size(); i++) {
      String each = VERSIONS_OLDEST_FIRST.get(i)[0];
      if (each.equals(version) || each.startsWith(version + "-IV")) {
        position = i;
      }
    }
    return position;
  }
}
