package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.space.GuardedBroker;
import io.github.kafkak3s.space.PacedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Stalls the upload of a backup, while retention deletes the segments that it has linked. */
@Requires({Requirement.LINUX, Requirement.TMPFS, Requirement.RESTIC})
@Tag("all-releases")
class SlowBackupAllReleasesTest {
  private static final String TOPIC = "orders";
  private static final int RETAINED_MIB = 80;

  @TempDir
  private Path directory;

  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @Reproduces({})
  void backupFailsBeforeItsLinksCauseRejections(String release) throws Exception {
    writeResticScript();
    try (GuardedBroker broker = start(release, 160);
        PacedWriter writer = new PacedWriter(broker, TOPIC, 1)) {
      writer.write(RETAINED_MIB, 40);
      Future<Integer> backup = startStalledBackup(broker);

      writer.write(RETAINED_MIB, 4);

      assertNotEquals(0, backup.get(5, TimeUnit.MINUTES));
      assertContainsAll(
          log.toString(StandardCharsets.UTF_8), "MiB of segments that Kafka has deleted");
      assertFalse(broker.node().log().contains("rejects writes"));

      // A disk that is full for another reason stops no backup.
      resumeUploads();
      Polling.until("the last deletion", () -> segmentBytes(broker) < (RETAINED_MIB + 2L) << 20);
      broker.fillDisk();
      assertEquals(0, run(broker, "backup"), () -> log.toString(StandardCharsets.UTF_8));
    }
  }

  @Reproduces({})
  void backupWithRoomSurvivesDeletionOfItsSegments(String release) throws Exception {
    writeResticScript();
    try (GuardedBroker broker = start(release, 300);
        PacedWriter writer = new PacedWriter(broker, TOPIC, 1);
        Admin admin = broker.admin()) {
      writer.write(20, 40);
      Future<Integer> backup = startStalledBackup(broker);
      admin
          .deleteRecords(
              Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(writer.written())))
          .all()
          .get();
      Polling.until(
          "the deletion of all but the active segment", () -> segmentBytes(broker) <= 2 << 20);

      resumeUploads();

      assertEquals(0, backup.get(5, TimeUnit.MINUTES), () -> log.toString(StandardCharsets.UTF_8));
      InProcessBackups.awaitRestorePoint();
      admin.deleteTopics(List.of(TOPIC)).all().get();
      Polling.until("the deletion of the topic", () -> !Files.exists(replica(broker)));
      assertEquals(0, run(broker, "restore"), () -> log.toString(StandardCharsets.UTF_8));
      PropertyTree report =
          PropertyTree.read(diskOf(broker).workDirectory().resolve("restore.report"));
      assertEquals(writer.written(), report.child("table").child(TOPIC).getLong("servedRecords"));
    }
  }

  private static GuardedBroker start(String release, int freeMib) throws Exception {
    GuardedBroker broker =
        GuardedBroker.start(release, GuardedBroker.Access.WITHOUT_ACLS, 400, freeMib);
    broker.createTopic(
        TOPIC,
        1,
        Map.of("segment.bytes", "" + (2 << 20), "retention.bytes", "" + (RETAINED_MIB << 20)));
    return broker;
  }

  private void writeResticScript() throws Exception {
    Path script = Files.writeString(directory.resolve("stalling-restic"), """
        #!/bin/sh
        cd '%s'
        case " $* " in
          *" --ignore-ctime "*) touch stalled; until [ -e resumed ]; do sleep 0.2; done ;;
        esac
        exec '%s' "$@"
        """.formatted(
            directory, ResticScript.write(directory)));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  private Future<Integer> startStalledBackup(GuardedBroker broker) {
    FutureTask<Integer> backup = new FutureTask<>(() -> run(broker, "backup"));
    new Thread(backup).start();
    Polling.until(
        "the upload", () -> backup.isDone() || Files.exists(directory.resolve("stalled")));
    assertFalse(backup.isDone(), () -> log.toString(StandardCharsets.UTF_8));
    return backup;
  }

  private void resumeUploads() throws IOException {
    Files.createFile(directory.resolve("resumed"));
  }

  private int run(GuardedBroker broker, String command) throws IOException {
    PropertyTree tree = new PropertyTree();
    tree.put("restic", directory.resolve("stalling-restic"));
    tree.put("repository", directory.resolve("repository"));
    tree.put("cluster", "test/kafka");
    tree.put("broker/kafka-0", true);
    tree.put("brokers", 1);
    tree.put("keepHours", 24);
    tree.put("restore/id", "first");
    tree.put("restore/before", Instant.now());
    Settings settings = new Settings(tree, Map.of("bootstrap.servers", broker.bootstrapServer()));
    Path pod = Files.createTempDirectory(directory, "pod");
    PrintStream out = new PrintStream(log, true, StandardCharsets.UTF_8);
    return new BrokerJob(command, settings, "kafka-0", List.of(diskOf(broker)), pod, out).run();
  }

  private static Disk diskOf(GuardedBroker broker) throws IOException {
    return new Disk(broker.volume(), broker.volume().resolve("kraft"));
  }

  private static Path replica(GuardedBroker broker) throws IOException {
    return diskOf(broker).logDirectory().resolve(TOPIC + "-0");
  }

  /** Includes the segments that await their deletion. */
  private static long segmentBytes(GuardedBroker broker) throws IOException {
    return Disk.list(replica(broker)).stream()
        .filter(file -> file.getFileName().toString().contains(".log"))
        .mapToLong(file -> file.toFile().length())
        .sum();
  }
}
