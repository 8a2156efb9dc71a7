package io.github.kafkak3s.program.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ledger entry of a topic that a restore has created, or is about to create. The entry names
 * the topic's id and its source, so that any later restore can tell what the topic contains.
 */
public final class RestoredTopic {
  private static final String KEY_PREFIX = "v1/loaded/";
  private static final String UNKNOWN_ID = "?";
  private static final String LOADING = "loading";
  private static final String DONE = "done";

  private final boolean isDone;
  private final String topicId;
  private final String restoreId;
  private final String sourceTopicId;
  private final Instant moment;
  private final List<Long> endOffsets;
  private final List<Long> origins;

  private RestoredTopic(
      boolean isDone,
      String topicId,
      String restoreId,
      String sourceTopicId,
      Instant moment,
      List<Long> endOffsets,
      List<Long> origins) {
    this.origins = List.copyOf(origins);
    this.isDone = isDone;
    this.topicId = topicId;
    this.restoreId = restoreId;
    this.sourceTopicId = sourceTopicId;
    this.moment = moment;
    this.endOffsets = List.copyOf(endOffsets);
  }

  /** Returns the entry of a topic that does not exist yet. */
  public static RestoredTopic planned(
      String restoreId, String sourceTopicId, Instant moment, List<Long> endOffsets) {
    return new RestoredTopic(
        false, UNKNOWN_ID, restoreId, sourceTopicId, moment, endOffsets, List.of());
  }

  /** Returns the entry for a topic name. It may describe an earlier topic with that name. */
  public static Optional<RestoredTopic> find(BackupLedger ledger, String topic) {
    return ledger.get(key(topic)).map(RestoredTopic::parse);
  }

  /** Returns the ledger key for a topic name. */
  public static String key(String topic) {
    return KEY_PREFIX + topic;
  }

  private static RestoredTopic parse(String value) {
    String[] fields = value.split(" ", -1);
    return new RestoredTopic(
        fields[0].equals(DONE),
        fields[1],
        fields[2],
        fields[3],
        Instant.parse(fields[4]),
        parseNumbers(fields[5]),
        parseNumbers(fields[6]));
  }

  /** Returns the value to store in the ledger. */
  public String toLedgerValue() {
    return String.join(
        " ",
        isDone ? DONE : LOADING,
        topicId,
        restoreId,
        sourceTopicId,
        moment.toString(),
        join(endOffsets),
        join(origins));
  }

  /** Returns a copy with the id that Kafka has given to the topic. */
  public RestoredTopic withTopicId(String id) {
    return new RestoredTopic(isDone, id, restoreId, sourceTopicId, moment, endOffsets, origins);
  }

  /** Returns a copy for a topic whose group offsets were reset to another restore point. */
  public RestoredTopic withMoment(Instant restorePoint) {
    return new RestoredTopic(
        isDone, topicId, restoreId, sourceTopicId, restorePoint, endOffsets, origins);
  }

  /** Returns a copy with the given {@link #origins}. */
  public RestoredTopic withOrigins(List<Long> timestamps) {
    return new RestoredTopic(
        isDone, topicId, restoreId, sourceTopicId, moment, endOffsets, timestamps);
  }

  /** Returns a copy for a topic that is completely restored. */
  public RestoredTopic asDone() {
    return new RestoredTopic(true, topicId, restoreId, sourceTopicId, moment, endOffsets, origins);
  }

  /** Returns whether the topic has all its partitions, offsets and replicas. */
  public boolean isDone() {
    return isDone;
  }

  /** Returns the topic's id, or empty if the restore has not recorded it yet. */
  public Optional<String> topicId() {
    return Optional.of(topicId).filter(id -> !id.equals(UNKNOWN_ID));
  }

  /** Returns the id of the restore that loaded the topic. */
  public String restoreId() {
    return restoreId;
  }

  /** Returns the id that the topic has in the backup. */
  public String sourceTopicId() {
    return sourceTopicId;
  }

  /** Returns the restore point that the topic was restored to. */
  public Instant moment() {
    return moment;
  }

  /** Returns the end offsets of the restored records, by partition number. */
  public List<Long> endOffsets() {
    return endOffsets;
  }

  /** Returns each partition's timestamp at offset 0, or -1. Empty until the topic is loaded. */
  public List<Long> origins() {
    return origins;
  }

  private static List<Long> parseNumbers(String text) {
    return Stream.of(text.split(",", -1))
        .filter(each -> !each.isEmpty())
        .map(Long::valueOf)
        .collect(Collectors.toList());
  }

  private static String join(List<Long> numbers) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
