package io.github.kafkak3s.node.scrub;

import java.io.BufferedOutputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Verifies a segment with one record per batch. The CPU time is that of the whole JVM. */
public final class ScrubBenchmark {
  private static final long SEGMENT_BYTES = 60 << 20;

  private ScrubBenchmark() {}

  /** The arguments are a directory and the size of a record's value. */
  public static void main(String[] arguments) throws Exception {
    Path segment = Path.of(arguments[0], "0".repeat(20) + ".log");
    SimpleRecord record = new SimpleRecord(1, new byte[Integer.parseInt(arguments[1])]);
    long end = 0;
    long bytes = 0;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(segment))) {
      while (bytes < SEGMENT_BYTES) {
        MemoryRecords batch = MemoryRecords.withRecords(end++, Compression.NONE, record);
        out.write(Utils.toArray(batch.buffer()));
        bytes += batch.sizeInBytes();
      }
    }
    Pace pace = new Pace(Scrubber.MIN_BYTES_PER_SECOND);
    LogVerifier verifier = new LogVerifier(segment.getParent(), end, (from, to) -> true, pace);

    long start = System.nanoTime();
    long startCpu = cpuNanos();
    if (verifier.findDamage(0, offset -> {}).isPresent()) {
      throw new AssertionError("The segment is damaged");
    }
    double nanos = System.nanoTime() - start;
    System.out.printf(
        "Batches of %d bytes: %.2f%% of a core, %.0f GiB a week%n",
        bytes / end,
        100 * (cpuNanos() - startCpu) / nanos,
        bytes / nanos * 1e9 * 7 * 86_400 / (1 << 30));
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
