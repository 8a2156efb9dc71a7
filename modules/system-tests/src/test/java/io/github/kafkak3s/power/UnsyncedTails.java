package io.github.kafkak3s.power;

import io.github.kafkak3s.Polling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Removes from a log directory what a power cut would remove, because a killed process keeps its
 * writes in the page cache. Kafka's recovery points show how far it has synced each partition.
 */
record UnsyncedTails(Path logDirectory) {
  private static final int BATCH_PREFIX_BYTES = Long.BYTES + Integer.BYTES;

  /** Waits until the running broker has written its recovery points twice after the given time. */
  void awaitRecoveryPointsAfter(Instant time) throws IOException {
    Instant after = time;
    for (int round = 0; round < 2 && hasPartitions(); round++) {
      Instant limit = after;
      after = Polling.until(this::lastCheckpoint, written -> written.isAfter(limit));
    }
  }

  private boolean hasPartitions() throws IOException {
    try (Stream<Path> files = Files.list(logDirectory)) {
      return files.anyMatch(each -> each.getFileName().toString().matches("[^_].*-[0-9]+"));
    }
  }

  private Instant lastCheckpoint() throws IOException {
    return Files.getLastModifiedTime(checkpoint()).toInstant();
  }

  private Path checkpoint() {
    return logDirectory.resolve("recovery-point-offset-checkpoint");
  }

  /** Cuts off a random part of each unsynced tail, and at least its last batch. */
  void cutOff(Random random) throws IOException {
    for (String line : Files.readAllLines(checkpoint())) {
      List<String> fields = List.of(line.split(" ", -1));
      if (fields.size() == 3) {
        Path partition = logDirectory.resolve(fields.get(0) + "-" + fields.get(1));
        cutOff(partition.resolve("0".repeat(20) + ".log"), Long.parseLong(fields.get(2)), random);
      }
    }
  }

  private static void cutOff(Path segment, long recoveryPoint, Random random) throws IOException {
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(segment));
    List<Integer> unsynced = new ArrayList<>();
    for (int at = 0; at + BATCH_PREFIX_BYTES <= log.limit(); at += batchBytes(log, at)) {
      if (log.getLong(at) >= recoveryPoint) {
        unsynced.add(at);
      }
    }
    if (!unsynced.isEmpty()) {
      try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
        file.truncate(unsynced.get(random.nextInt(unsynced.size())));
      }
    }
  }

  static int batchBytes(ByteBuffer log, int position) {
    return BATCH_PREFIX_BYTES + log.getInt(position + Long.BYTES);
  }
}
