package io.github.kafkak3s.backup;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A restic snapshot: one backup of one broker. */
final class Snapshot {
  private static final Pattern SNAPSHOT_START = Pattern.compile("\\{\\s*(?=\"time\"\\s*:)");

  private final String id;
  private final Instant time;
  private final String broker;
  private final String clusterTag;
  private final String path;

  Snapshot(String id, Instant time, String broker, String clusterTag, String path) {
    this.id = id;
    this.time = time;
    this.broker = broker;
    this.clusterTag = clusterTag;
    this.path = path;
  }

  /**
   * Parses the output of {@code restic snapshots --json}, newest first. Kafka's client library has
   * no JSON parser, and none of the values that a backup writes needs escaping.
   */
  static List<Snapshot> parseAll(String json) {
    List<Snapshot> snapshots = new ArrayList<>();
    SNAPSHOT_START.splitAsStream(json).skip(1).forEach(object -> snapshots.add(parse(object)));
    snapshots.sort(Comparator.comparing((Snapshot snapshot) -> snapshot.time).reversed());
    return snapshots;
  }

  /**
   * Returns the ids of the snapshots that removed brokers made, and that are older than the
   * retention period. The period counts back from the cluster's newest snapshot.
   *
   * @param snapshots all snapshots in the repository, newest first
   */
  static List<String> expiredIdsOfRemovedBrokers(List<Snapshot> snapshots, Settings settings) {
    List<Snapshot> ofCluster = snapshots.stream()
        .filter(snapshot -> snapshot.clusterTag.equals(settings.clusterTag()))
        .collect(Collectors.toList());
    return ofCluster.stream()
        .filter(snapshot -> !settings.hasBroker(snapshot.broker)
            && snapshot.time.plus(settings.retention()).isBefore(ofCluster.get(0).time))
        .map(Snapshot::id)
        .collect(Collectors.toList());
  }

  private static Snapshot parse(String object) {
    return new Snapshot(
        firstStringValue(object, "id"),
        OffsetDateTime.parse(firstStringValue(object, "time")).toInstant(),
        firstStringValue(object, "hostname"),
        firstStringValue(object, "tags"),
        firstStringValue(object, "paths"));
  }

  private static String firstStringValue(String object, String key) {
    Matcher value = Pattern.compile("\"" + key + "\"\\s*:[\\s\\[]*\"([^\"]*)\"").matcher(object);
    return value.find() ? value.group(1) : "";
  }

  String id() {
    return id;
  }

  /** Returns the earliest value of {@code restore.before} that selects this snapshot. */
  Instant restorePoint() {
    return time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
  }

  String broker() {
    return broker;
  }

  String clusterTag() {
    return clusterTag;
  }

  String manifestPath() {
    return path + "/" + Manifest.FILE;
  }

  @Override
  public String toString() {
    return restorePoint() + " (" + broker + ")";
  }
}
