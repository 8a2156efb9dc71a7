package io.github.kafkak3s.sequences;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.BrokerJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs seeded sequences of events. tools/README.md describes the system properties. */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
@Tag("long")
@Timeout(value = 6, unit = TimeUnit.HOURS) // The number of seeds is a parameter.
class RandomSequencesTest {
  private static final String PROPERTY = "kafka-k3s.sequences";
  private static final int EVENTS = 12;

  /** Shortened sequences that have found a bug. */
  private static final List<String> REGRESSIONS = List.of(
      "LOSE_CLUSTER,RECOVER,DELETE_TOPIC,PRUNE",
      "LOSE_CLUSTER,RECOVER,LOSE_DISK,WRITE,PRUNE",
      "SHORTEN_RETENTION,LOSE_CLUSTER,RECOVER",
      "SHORTEN_RETENTION,LOSE_CLUSTER,RESTORE_ALL",
      "DELETE_TOPIC,CREATE_TOPIC,RESTORE_ALL,WRITE,BACK_UP,LOSE_CLUSTER",
      "DELETE_TOPIC,WRITE,BACK_UP,RESTORE_ALL,LOSE_CLUSTER",
      "LOSE_ALL_DISKS,RESTORE_BOTH,LOSE_DISK,WRITE",
      "LOSE_DISK,WRITE,RESTORE_ALL",
      "DECLARE_TOPIC_ABSENT,COMPACT_BY_HAND,REVOKE_WRITES",
      "SHORTEN_RETENTION,KEEP_FOREVER_BY_HAND,BACK_UP,LOSE_CLUSTER,RECOVER",
      "RESTORE_BOTH,WRITE,REVOKE_USER,KILL_JOB,DELETE_TOPIC,REVERT,REMOVE_RESTORE,RUN_JOBS,DELETE_TOPIC,REVEAL_REPOSITORY,WRITE,LOSE_DISK");

  @Test
  void noSequenceBreaksAnInvariant() throws Exception {
    Path directory = Files.createTempDirectory(
        Files.createDirectories(Path.of("target", "sequences").toAbsolutePath()), "run-");
    List<String> arguments = new ArrayList<>(selectedSequences());
    arguments.add(0, System.getProperty(PROPERTY + ".shrink", "false"));
    BrokerJvm.run(SequenceRunner.class, directory, arguments);
  }

  private static List<String> selectedSequences() {
    String replay = System.getProperty(PROPERTY + ".replay");
    if (replay != null) {
      return List.of(replay.split("/"));
    }
    int first = Integer.getInteger(PROPERTY + ".seed", 1);
    Stream<String> random = IntStream.range(first, first + Integer.getInteger(PROPERTY, 2))
        .mapToObj(seed -> Event.format(Event.randomSequence(seed, EVENTS)));
    return Stream.concat(random, REGRESSIONS.stream()).toList();
  }
}
