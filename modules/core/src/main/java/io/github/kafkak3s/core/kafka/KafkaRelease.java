package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;

/**
 * An exact Kafka release, ordered from oldest to newest.
 *
 * @param version the full release number, such as {@code 4.3.1}
 * @param catalogueVersion the release whose property definitions apply: this release or, if it is
 *     newer than the plugin, the latest known patch of its minor version
 * @param metadataVersion the metadata version of new clusters, such as {@code 4.3-IV0} (Kafka's
 *     {@code MetadataVersion.LATEST_PRODUCTION})
 */
public record KafkaRelease(String version, String catalogueVersion, String metadataVersion)
    implements Comparable<KafkaRelease> {

  /**
   * Returns a release with the given, later version number that is assumed to behave like this
   * release.
   */
  KafkaRelease asLaterVersion(String version) {
    return new KafkaRelease(version, catalogueVersion, metadataVersion);
  }

  /** Returns whether this release is at or above the threshold. */
  public boolean isAtLeast(Threshold threshold) {
    return threshold.appliesToVersion(version);
  }

  /** Returns whether the plugin has the property definitions of this exact release. */
  public boolean hasExactCatalogue() {
    return version.equals(catalogueVersion);
  }

  /** Returns the major and minor version, such as {@code 4.3}. */
  public String minorVersion() {
    return version.substring(0, version.lastIndexOf('.'));
  }

  /** Compares version numbers numerically, so that 4.10.0 follows 4.9.0. */
  @Override
  public int compareTo(KafkaRelease other) {
    return compareVersions(version, other.version);
  }

  static int compareVersions(String version, String other) {
    int at = 0;
    int otherAt = 0;
    int order = 0;
    while (order == 0 && at < version.length() && otherAt < other.length()) {
      int end = endOfNumber(version, at);
      int otherEnd = endOfNumber(other, otherAt);
      order = Integer.compare(
          Integer.parseInt(version, at, end, 10), Integer.parseInt(other, otherAt, otherEnd, 10));
      at = end + 1;
      otherAt = otherEnd + 1;
    }
    return order;
  }

  private static int endOfNumber(String version, int from) {
    int dot = version.indexOf('.', from);
    return dot < 0 ? version.length() : dot;
  }
}
