package io.github.kafkak3s.sequences;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.brokers.local.RunDirectory;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import io.github.kafkak3s.compiler.SampleBundles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs seeded sequences of events. tools/README.md describes the system properties. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per cluster")
@Tag("slow")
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
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v restic").start().waitFor() == 0,
        "restic is not on the PATH");
    Path directory = Files.createTempDirectory(
        Files.createDirectories(Path.of("target", "sequences").toAbsolutePath()), "run-");
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx2g",
        "-Xms1g",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:ReservedCodeCacheSize=128m",
        "-Duser.language=en",
        "-Dlog4j2.level=OFF",
        "-cp",
        classPath(),
        ParentWatch.class.getName(),
        SequenceRunner.class.getName(),
        directory.toString(),
        System.getProperty(PROPERTY + ".shrink", "false")));
    command.addAll(sequences());
    Path results = directory.resolve("results.txt");
    Process runner = new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(results.toFile())
        .start();
    try {
      assertEquals(0, runner.waitFor(), Files.readString(results));
    } finally {
      runner.destroyForcibly().waitFor();
      RunDirectory.deleteRecursively(directory.resolve("clusters"));
    }
  }

  private static List<String> sequences() {
    String replay = System.getProperty(PROPERTY + ".replay");
    if (replay != null) {
      return List.of(replay.split("/"));
    }
    int first = Integer.getInteger(PROPERTY + ".seed", 1);
    Stream<String> random = IntStream.range(first, first + Integer.getInteger(PROPERTY, 4))
        .mapToObj(seed -> Event.format(Event.randomSequence(seed, EVENTS)));
    return Stream.concat(REGRESSIONS.stream(), random).toList();
  }

  /** The classes of another plugin release come first, so its compiler and its jars are tested. */
  private static String classPath() throws IOException {
    List<String> entries = new ArrayList<>();
    Optional.ofNullable(System.getProperty(PROPERTY + ".plugin")).ifPresent(entries::add);
    Classpath.of("kafka-" + SampleBundles.RELEASE)
        .jars()
        .forEach(jar -> entries.add(jar.toString()));
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.contains("kafka-clients"))
        .forEach(entries::add);
    return String.join(File.pathSeparator, entries);
  }
}
