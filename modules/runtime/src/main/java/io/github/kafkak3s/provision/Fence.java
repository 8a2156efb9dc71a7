package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;

/**
 * Lets only the newest provisioner pod write. A pod can outlive its replacement if its kubelet is
 * down, and would then apply an outdated state.
 *
 * <p>Each pod records the time of its first start in Kafka, and stops writing for good when it
 * finds a later time. Both facts are also kept in files, which survive a container restart. The
 * declared state plays no part, so a revert is like any other commit.
 */
final class Fence {
  private final Path startFile;
  private final Path recordedFile;
  private final Path supersededFile;
  private final Clock clock;
  private long startMillis;

  /**
   * Reads or sets the pod's first start.
   *
   * @param directory a directory with the lifetime of the pod
   */
  Fence(Path directory, Clock clock) throws IOException {
    this.startFile = directory.resolve("first-start");
    this.recordedFile = directory.resolve("first-start-recorded");
    this.supersededFile = directory.resolve("superseded");
    this.clock = clock;
    String saved = Files.exists(startFile) ? Files.readString(startFile) : "";
    if (isTime(saved)) {
      startMillis = Long.parseLong(saved);
    } else {
      saveStart(clock.millis());
    }
  }

  /** Returns whether this pod may write. If so, puts its start into the memory, without saving. */
  boolean claim(Memory memory) throws IOException {
    if (Files.exists(supersededFile)) {
      return false;
    }
    long latest = memory.subjects(Fact.POD_START).stream()
        .filter(Fence::isTime)
        .mapToLong(Long::parseLong)
        .max()
        .orElse(0);
    if (!Files.exists(recordedFile)) {
      // A start in the future means that the predecessor's clock was ahead of this pod's clock.
      if (latest > clock.millis()) {
        saveStart(latest + 1);
      }
      Files.createFile(recordedFile);
    }
    if (latest > startMillis) {
      Files.createFile(supersededFile);
      return false;
    }
    String start = Long.toString(startMillis);
    memory.put(Fact.POD_START, start, "");
    memory.retain(Fact.POD_START, Set.of(start));
    return true;
  }

  private void saveStart(long millis) throws IOException {
    startMillis = millis;
    Files.writeString(startFile, Long.toString(millis));
  }

  private static boolean isTime(String text) {
    return text.matches("[0-9]{1,18}");
  }
}
