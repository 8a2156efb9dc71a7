package io.github.kafkak3s.core.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The supported Kafka releases and their features. To add a release, run {@code tools/catalogue}
 * and add a row here; that tool's tests verify the row against Kafka.
 */
public final class KafkaReleases {
  /**
   * The releases of one minor version.
   *
   * @param patchCount the number of supported patch releases, starting at {@code .0}
   * @param metadataVersions the production metadata versions, each with the feature levels that it
   *     enables in new clusters
   */
  record ReleaseLine(String number, int patchCount, List<String> metadataVersions) {}

  /**
   * All minor versions since 3.3-IV3, the oldest metadata version that every supported release
   * accepts.
   */
  static final List<ReleaseLine> LINES = List.of(
      line("3.3", 0, "IV3"),
      line("3.4", 0, "IV0"),
      line("3.5", 0, "IV0", "IV1", "IV2"),
      line("3.6", 0, "IV0", "IV1", "IV2"),
      line("3.7", 0, "IV0", "IV1", "IV2", "IV3", "IV4"),
      line("3.8", 0, "IV0"),
      line("3.9", 3, "IV0"),
      line("4.0", 3, "IV0 group.version=1", "IV1", "IV2 transaction.version=2", "IV3"),
      line("4.1", 3, "IV0 eligible.leader.replicas.version=1", "IV1"),
      line("4.2", 3, "IV0 share.version=1", "IV1 streams.version=1"),
      line("4.3", 3, "IV0"),
      line("4.4", 1, "IV0 share.version=2", "IV1", "IV2"));

  /**
   * Version-dependent Kafka behaviour. Use {@link KafkaRelease#isAtLeast} instead of comparing
   * version numbers.
   */
  public enum Threshold {
    /** The earliest release for which the plugin records removed properties. */
    OLDEST_REMOVALS("3.0"),
    /** The entrypoint of Confluent's image supports KRaft mode (Confluent Platform 7.4). */
    KRAFT_IN_CONFLUENT("3.4"),
    /** A disk's cluster id is compared as a string instead of as a UUID. */
    CLUSTER_ID_AS_TEXT("3.7"),
    /** The host of a voter must not be 0.0.0.0. */
    ROUTABLE_VOTERS("3.8"),
    /** {@code controller.quorum.bootstrap.servers} can replace the voter list (KIP-853). */
    DYNAMIC_QUORUM("3.9"),
    /** SASL does not call {@code Subject.getSubject}, which fails from Java 23 on (KAFKA-17078). */
    SASL_ON_JAVA_23("3.9.1"),
    /** The log cleaner keeps the last batch of a cleaning round, even if empty (KAFKA-17076). */
    CLEANER_KEEPS_LAST_BATCH("3.9.2"),
    /** There is no ZooKeeper mode. */
    KRAFT_ONLY("4.0"),
    /** Kafka rejects requests from clients older than 2.1 (KIP-896). */
    NO_OLD_CLIENTS("4.0"),
    /** A group's heartbeat interval must be shorter than its session timeout. */
    CHECKS_GROUP_HEARTBEAT("4.0"),
    /** Kafka uses log4j 2. */
    LOG4J2("4.0"),
    /** The {@code share.coordinator.*} properties exist. */
    SHARE_GROUPS("4.0"),
    /** OAuth reads only the URLs that a system property allows. */
    OAUTH_ALLOWED_URLS("4.0"),
    /** New clusters use eligible leader replicas and persist their initial min ISR (KIP-966). */
    ELIGIBLE_LEADERS("4.1"),
    /** A static quorum can be upgraded to a dynamic quorum, which allows adding controllers. */
    QUORUM_UPGRADE("4.1"),
    /**
     * From this version on, the format guard has been tested. The guard queries the other
     * controllers before a controller formats an empty disk.
     */
    GUARDED_FORMAT("4.1"),
    /** ACLs support the TWO_PHASE_COMMIT operation. */
    TWO_PHASE_COMMIT("4.1"),
    /** Controllers join a dynamic quorum automatically. */
    AUTO_JOIN("4.2"),
    /** Share groups need no configuration (KIP-932). */
    SHARE_GROUPS_BY_DEFAULT("4.2"),
    /** {@code kafka-cluster} accepts {@code --command-config}, as all other tools do. */
    COMMAND_CONFIG("4.2"),
    /** The buffer of an invalid request returns to the memory pool (KAFKA-20302). */
    RELEASES_INVALID_REQUESTS("4.3"),
    /** The transaction coordinator skips the markers of offline partitions (KAFKA-20734). */
    SKIPS_OFFLINE_MARKERS("4.3"),
    /** The OAuth token validator requires an expected issuer and audience. */
    OAUTH_EXPECTED_CLAIMS("4.4");

    private final String since;

    Threshold(String since) {
      this.since = since;
    }

    /** Returns the first version with this behaviour, such as {@code 4.1} or {@code 3.9.1}. */
    public String since() {
      return since;
    }

    /**
     * Returns whether the given version has this behaviour. The version need not be a supported
     * release; {@code 2.8} is a valid argument.
     */
    public boolean appliesToVersion(String version) {
      return KafkaRelease.compareVersions(version, since) >= 0;
    }

    /**
     * Returns whether a metadata version is at least the newest metadata version of this
     * threshold's release.
     */
    public boolean appliesToMetadataVersion(String version) {
      return MetadataVersions.compare(version, since) >= 0;
    }
  }

  private static final List<KafkaRelease> ALL = buildReleases();

  private static final Pattern FULL_VERSION =
      Pattern.compile("[1-9][0-9]?(?:\\.(?:0|[1-9][0-9]?)){2}");

  private KafkaReleases() {}

  private static ReleaseLine line(String number, int releases, String... metadata) {
    return new ReleaseLine(number, releases, List.of(metadata));
  }

  private static List<KafkaRelease> buildReleases() {
    List<KafkaRelease> all = new ArrayList<>();
    for (ReleaseLine line : LINES) {
      String newest =
          line.metadataVersions().get(line.metadataVersions().size() - 1).split(" ")[0];
      for (int patch = 0; patch < line.patchCount(); patch++) {
        String version = line.number() + "." + patch;
        all.add(new KafkaRelease(version, version, line.number() + "-" + newest));
      }
    }
    return List.copyOf(all);
  }

  /** Returns the release that {@code init} writes into a new kafka.yaml. */
  public static KafkaRelease forNewClusters() {
    return find("4.3.1").orElseThrow();
  }

  public static KafkaRelease newest() {
    return ALL.get(ALL.size() - 1);
  }

  /** Returns all releases, oldest first. */
  public static List<KafkaRelease> all() {
    return ALL;
  }

  /**
   * Finds the release for a full version such as {@code 4.3.1}. A patch release newer than the
   * plugin is treated like the latest known patch. Returns empty for an unknown minor version.
   */
  public static Optional<KafkaRelease> find(String version) {
    for (KafkaRelease release : ALL) {
      if (release.version().equals(version)) {
        return Optional.of(release);
      }
    }
    KafkaRelease nearest = suggestionFor(version);
    return FULL_VERSION.matcher(version).matches()
            && version.startsWith(nearest.minorVersion() + ".")
        ? Optional.of(nearest.asLaterVersion(version))
        : Optional.empty();
  }

  /**
   * Returns the known release that best matches a version. If the version is newer than all known
   * releases, the result has that version number, and is marked as possibly having unknown
   * properties.
   */
  public static KafkaRelease bestMatchFor(String version) {
    KafkaRelease newest = newest();
    if (FULL_VERSION.matcher(version).matches()) {
      KafkaRelease later = newest.asLaterVersion(version);
      if (later.compareTo(newest) > 0) {
        return later;
      }
    }
    return suggestionFor(version);
  }

  /**
   * Returns the release to suggest for an unknown version: the newest with the same minor version,
   * otherwise with the same major version, otherwise the newest overall.
   */
  public static KafkaRelease suggestionFor(String version) {
    KafkaRelease nearest = newest();
    int longest = 0;
    for (KafkaRelease release : ALL) {
      int shared = countSharedVersionParts(version, release.version());
      if (shared > 0 && shared >= longest) {
        longest = shared;
        nearest = release;
      }
    }
    return nearest;
  }

  /** Returns the newest release below the threshold. */
  public static KafkaRelease lastBefore(Threshold threshold) {
    int first = 0;
    while (!ALL.get(first).isAtLeast(threshold)) {
      first++;
    }
    return ALL.get(first - 1);
  }

  private static int countSharedVersionParts(String version, String release) {
    String[] asked = version.split("\\.");
    String[] numbers = release.split("\\.");
    int shared = 0;
    while (shared < 2 && shared < asked.length && asked[shared].equals(numbers[shared])) {
      shared++;
    }
    return shared;
  }

  /**
   * Describes the supported releases for a message, such as {@code 3.9.0 to 3.9.2, 4.0.0 to 4.0.2,
   * …}.
   */
  public static String describeSupportedRanges() {
    List<String> ranges = new ArrayList<>();
    for (ReleaseLine line : LINES) {
      if (line.patchCount() > 0) {
        String last = " to " + line.number() + "." + (line.patchCount() - 1);
        ranges.add(line.number() + ".0" + (line.patchCount() == 1 ? "" : last));
      }
    }
    return String.join(", ", ranges);
  }
}
