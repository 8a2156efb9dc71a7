package io.github.kafkak3s.backup.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A restic snapshot: one backup of one broker. */
public final class Snapshot {
  /** The label whose value is the history id of the cluster that made a snapshot. */
  public static final String HISTORY_LABEL = "history";

  /** A label with the id of an earlier cluster whose topics were restored, or have survived. */
  public static final String CONTINUES_LABEL = "continues";

  /** A label with the id of a restore that the cluster has completed, or on a marker, started. */
  public static final String RESTORED_LABEL = "restored";

  /** A label with the last restore point of records that are now offline or lost. */
  public static final String GAP_LABEL = "gap";

  /** The tag of all markers. Its name is a stored format. */
  static final String MARKER_TAG = "kafka-k3s-verified";

  /** The difference between the nodes' clocks at which a broker still runs. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(15);

  private final String id;
  private final Instant time;
  private final String broker;
  private final String clusterTag;
  private final List<String> labels = new ArrayList<>();
  private final String path;

  /**
   * Creates a snapshot.
   *
   * @param tags the restic tags, separated by commas: the cluster's tag, and labels of the form
   *     {@code name=value}
   */
  Snapshot(String id, Instant time, String broker, String tags, String path) {
    this.id = id;
    this.time = time;
    this.broker = broker;
    List<String> all = List.of(tags.split(",", -1));
    this.clusterTag = all.stream().filter(tag -> !tag.contains("=")).findFirst().orElse("");
    all.stream().filter(tag -> tag.contains("=")).forEach(labels::add);
    this.path = path;
  }

  /**
   * Parses the output of {@code restic snapshots --json}, newest first.
   *
   * @throws IOException if the output is not a list of snapshots
   */
  static List<Snapshot> parseAll(String json) throws IOException {
    JsonNode list = new ObjectMapper().readTree(json);
    if (!list.isArray()) {
      throw new IOException("restic did not print a list of snapshots.");
    }
    List<Snapshot> snapshots = new ArrayList<>();
    for (JsonNode object : list) {
      snapshots.add(parse(object));
    }
    snapshots.sort(Comparator.comparing((Snapshot snapshot) -> snapshot.time).reversed());
    return snapshots;
  }

  public static List<Snapshot> withTag(List<Snapshot> snapshots, String clusterTag) {
    return snapshots.stream()
        .filter(snapshot -> snapshot.clusterTag.equals(clusterTag))
        .collect(Collectors.toList());
  }

  /**
   * Returns a cluster's markers: snapshots without records, whose labels record a verification or
   * the start of a restore. A marker's host name is the cluster's tag.
   */
  static List<Snapshot> markers(List<Snapshot> snapshots, String clusterTag) {
    return snapshots.stream()
        .filter(snapshot -> snapshot.isMarker() && snapshot.broker.equals(clusterTag))
        .collect(Collectors.toList());
  }

  /** Returns up to {@code count} snapshots per broker, from a list that is sorted newest first. */
  static List<Snapshot> newestOfEachBroker(List<Snapshot> snapshots, int count) {
    Map<String, Integer> counts = new HashMap<>();
    List<Snapshot> newest = new ArrayList<>();
    for (Snapshot snapshot : snapshots) {
      if (counts.merge(snapshot.broker, 1, Integer::sum) <= count) {
        newest.add(snapshot);
      }
    }
    return newest;
  }

  /**
   * Returns the snapshot that restic compares a broker's files with, to skip the unchanged files.
   *
   * @param snapshots the snapshots under the cluster's tag, newest first
   */
  public static Optional<Snapshot> findParent(
      List<Snapshot> snapshots, String broker, String history) {
    return snapshots.stream()
        .filter(each -> each.broker.equals(broker))
        .filter(each -> each.history().equals(history) || each.history().isEmpty())
        .findFirst();
  }

  /**
   * Returns whether another cluster has made a backup since a broker's previous backup.
   *
   * @param snapshots the snapshots under the cluster's tag, newest first
   */
  public static boolean hasOtherWriter(List<Snapshot> snapshots, String broker, String history) {
    boolean hasSeenOther = false;
    for (Snapshot snapshot : snapshots) {
      if (!snapshot.history().equals(history)) {
        hasSeenOther = true;
      } else if (snapshot.broker.equals(broker)) {
        return hasSeenOther;
      }
    }
    return false;
  }

  private static Snapshot parse(JsonNode object) throws IOException {
    if (!object.path("id").isTextual()) {
      throw new IOException("restic listed a snapshot without an id.");
    }
    List<String> tags = new ArrayList<>();
    object.path("tags").forEach(tag -> tags.add(tag.asText()));
    try {
      return new Snapshot(
          object.path("id").asText(),
          OffsetDateTime.parse(object.path("time").asText()).toInstant(),
          object.path("hostname").asText(),
          String.join(",", tags),
          object.path("paths").path(0).asText());
    } catch (DateTimeParseException e) {
      throw new IOException("restic listed a snapshot without a valid time.", e);
    }
  }

  public String id() {
    return id;
  }

  /** Returns the earliest value of {@code restore.before} that selects this snapshot. */
  public Instant restorePoint() {
    return restorePointOf(time);
  }

  public static Instant restorePointOf(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
  }

  /** Returns whether the clock that dated this snapshot was ahead, or this clock is behind. */
  boolean isFromFuture() {
    return time.isAfter(Instant.now().plus(CLOCK_TOLERANCE));
  }

  String broker() {
    return broker;
  }

  public String clusterTag() {
    return clusterTag;
  }

  public Optional<String> label(String name) {
    return labels(name).stream().findFirst();
  }

  List<String> labels(String name) {
    return labels.stream()
        .filter(label -> label.startsWith(name + "="))
        .map(label -> label.substring(name.length() + 1))
        .collect(Collectors.toList());
  }

  /** Returns the id of the cluster that made the snapshot. The oldest snapshots have none. */
  public String history() {
    return label(HISTORY_LABEL).orElse("");
  }

  /** Returns whether this snapshot is one of the {@link #markers}. */
  boolean isMarker() {
    return clusterTag.equals(MARKER_TAG);
  }

  String manifestPath() {
    return path + "/" + Manifest.FILE;
  }

  @Override
  public String toString() {
    return restorePoint() + " (" + broker + ")";
  }
}
