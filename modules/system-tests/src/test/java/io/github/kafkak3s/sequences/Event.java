package io.github.kafkak3s.sequences;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Something that happens to a cluster. An event that is impossible at its turn does nothing. */
enum Event {
  /** Writes ten-day-old records to every partition, and commits the group's offsets. */
  WRITE(4),
  BACK_UP(3),
  /** Backs up and prunes, as if {@code keep} had elapsed since the previous backup. */
  PRUNE(3),
  /** Runs the bundle's Jobs, and then the recovery CronJob. */
  RUN_JOBS(1),
  /** Runs the recovery CronJob before the bundle's Jobs have started. */
  RECOVER(1),

  SHORTEN_RETENTION(1),
  KEEP_FOREVER(1),
  COMPACT(2),
  REMOVE_RETENTION(1),
  MOVE_RETENTION_TO_CLUSTER(1),
  DECLARE_TOPIC_ABSENT(1),
  REVOKE_WRITES(1),
  REVOKE_USER(1),
  RESTORE_ORDERS(1),
  RESTORE_BOTH(1),
  RESTORE_ALL(1),
  RESTORE_COPY(1),
  RESTORE_MISSPELLED(1),
  REMOVE_RESTORE(1),
  REVERT(2),
  /** The next commit is pushed but not deployed. */
  SKIP_COMMIT(1),

  /** The next backup or restore is terminated midway, and its Job is not retried at once. */
  KILL_JOB(2),
  /** Replaces the provisioner's pod. */
  KILL_PROVISIONER(2),
  /** While the pod is replaced, orders is created if necessary, compacted and written to. */
  COMPACT_BY_HAND(1),
  /** Like {@link #COMPACT_BY_HAND}, but turns off compaction and expiry. */
  KEEP_FOREVER_BY_HAND(1),
  /** Deletes the topic orders by accident. */
  DELETE_TOPIC(3),
  /** An application creates the topic orders. */
  CREATE_TOPIC(0),
  /** Replaces the broker's second disk. */
  LOSE_DISK(2),
  /** Replaces all disks. The provisioner's pod and the finished Jobs remain. */
  LOSE_ALL_DISKS(2),
  LOSE_CLUSTER(3),
  /** Puts an empty, writable directory in the repository's place, like an unmounted NAS disk. */
  HIDE_REPOSITORY(2),
  REVEAL_REPOSITORY(1);

  private final int weight;

  Event(int weight) {
    this.weight = weight;
  }

  /** Returns the sequence of a seed. Related events often follow each other. */
  static List<Event> randomSequence(long seed, int length) {
    List<Event> weighted = Stream.of(values())
        .flatMap(event -> Collections.nCopies(event.weight, event).stream())
        .toList();
    SplittableRandom random = new SplittableRandom(seed);
    List<Event> events = new ArrayList<>();
    List<Event> related = List.of();
    while (events.size() < length) {
      List<Event> choices = related.isEmpty() || random.nextInt(3) == 0 ? weighted : related;
      Event event = choices.get(random.nextInt(choices.size()));
      events.add(event);
      related = event.likelySuccessors();
    }
    return events;
  }

  private List<Event> likelySuccessors() {
    return switch (this) {
      case WRITE -> List.of(BACK_UP, PRUNE);
      case BACK_UP, HIDE_REPOSITORY, KILL_JOB ->
        List.of(LOSE_CLUSTER, LOSE_ALL_DISKS, DELETE_TOPIC);
      case LOSE_CLUSTER, LOSE_ALL_DISKS ->
        List.of(RUN_JOBS, RUN_JOBS, RECOVER, CREATE_TOPIC, RESTORE_ORDERS, RESTORE_ALL);
      case RUN_JOBS, RECOVER -> List.of(WRITE, REVEAL_REPOSITORY);
      case DELETE_TOPIC -> List.of(RESTORE_ORDERS, RESTORE_ALL);
      case RESTORE_ORDERS, RESTORE_ALL -> List.of(WRITE, WRITE, RESTORE_BOTH, REMOVE_RESTORE);
      case RESTORE_MISSPELLED, SKIP_COMMIT ->
        List.of(REVOKE_USER, REVOKE_WRITES, SHORTEN_RETENTION);
      case SHORTEN_RETENTION, DECLARE_TOPIC_ABSENT, COMPACT ->
        List.of(REVERT, KEEP_FOREVER, RESTORE_COPY, COMPACT_BY_HAND, KEEP_FOREVER_BY_HAND);
      case COMPACT_BY_HAND, KEEP_FOREVER_BY_HAND -> List.of(BACK_UP, KILL_PROVISIONER, COMPACT);
      case CREATE_TOPIC, LOSE_DISK, REVEAL_REPOSITORY -> List.of(WRITE, PRUNE);
      default -> List.of();
    };
  }

  static List<Event> parse(String names) {
    return Stream.of(names.strip().split("[ ,]+")).map(Event::valueOf).toList();
  }

  static String format(List<Event> events) {
    return events.stream().map(Event::name).collect(Collectors.joining(","));
  }
}
