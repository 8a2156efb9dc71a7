package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/**
 * Lets only the newest provisioner pod write. A pod can outlive its replacement if its kubelet is
 * down, and would then apply an outdated state.
 *
 * <p>Each pod records the time of its first start in Kafka, and stops writing for good when it
 * finds a later time. Both facts are also kept in files, which survive a container restart. The
 * declared state plays no part, so a revert is like any other commit.
 *
 * <p>A later time at a pod's first contact can also come from a wrong clock. The pod then adds its
 * own start, and waits. A newer pod that still runs removes that entry in its next pass.
 */
final class Fence {
  /** Whether a pod may write. */
  enum Claim {
    GRANTED,
    PENDING,
    SUPERSEDED
  }

  /** The passes of a waiting pod, which take over three of the other pod's one-minute intervals. */
  private static final int PASSES_UNTIL_TAKEOVER = 20;

  private final Path startFile;
  private final Path recordedFile;
  private final Path supersededFile;
  private final Clock clock;
  private long startMillis;
  private int pendingPasses;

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
  Claim claim(Memory memory) throws IOException, ExecutionException, InterruptedException {
    if (Files.exists(supersededFile)) {
      return Claim.SUPERSEDED;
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
      } else if (latest > startMillis) {
        return awaitLaterPod(memory);
      }
      Files.createFile(recordedFile);
    }
    if (latest > startMillis) {
      return stopForGood();
    }
    String start = Long.toString(startMillis);
    memory.put(Fact.POD_START, start, "");
    memory.retain(Fact.POD_START, Set.of(start));
    return Claim.GRANTED;
  }

  /** This pod keeps its earlier start, so it still yields if the other pod comes back. */
  private Claim awaitLaterPod(Memory memory)
      throws IOException, ExecutionException, InterruptedException {
    String start = Long.toString(startMillis);
    if (pendingPasses > 0 && memory.get(Fact.POD_START, start).isEmpty()) {
      return stopForGood();
    }
    memory.put(Fact.POD_START, start, "");
    if (pendingPasses >= PASSES_UNTIL_TAKEOVER) {
      memory.retain(Fact.POD_START, Set.of(start));
    }
    memory.save();
    pendingPasses++;
    return Claim.PENDING;
  }

  private Claim stopForGood() throws IOException {
    Files.createFile(supersededFile);
    return Claim.SUPERSEDED;
  }

  private void saveStart(long millis) throws IOException {
    startMillis = millis;
    Files.writeString(startFile, Long.toString(millis));
  }

  private static boolean isTime(String text) {
    return text.matches("[0-9]{1,18}");
  }
}
