package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalInt;
import java.util.StringJoiner;

/** Measures the time and the disk reads of some steps, and keeps a run's figures in a file. */
final class Measurements {
  private final Lab lab;
  private final Path file;
  private long start = System.currentTimeMillis();

  Measurements(Lab lab, Path directory) {
    this.lab = lab;
    this.file = directory.resolve("measurements.txt");
  }

  /** Starts the clock and the count of reads, with a cold page cache. */
  void start() {
    Lab.KAFKA_NODES.forEach(node -> lab.run("disk " + node + " reset-reads"));
    start = System.currentTimeMillis();
  }

  /** Reports the time and the reads since the start, and fails if a node has read too much. */
  void measure(String label, OptionalInt maxPercentOfStored) throws IOException {
    StringJoiner line = new StringJoiner("; ")
        .add(label + ": " + (System.currentTimeMillis() - start) / 1000 + " s");
    boolean isWithinLimit = true;
    for (int node : Lab.KAFKA_NODES) {
      String[] readAndStored = lab.run("disk " + node + " reads").strip().split(" ", -1);
      long read = Long.parseLong(readAndStored[0]);
      long stored = Long.parseLong(readAndStored[1]);
      line.add("node-%s read %s of %s MiB".formatted(node, read >> 20, stored >> 20));
      isWithinLimit &= maxPercentOfStored.stream().allMatch(limit -> read * 100 <= stored * limit);
    }
    report(line.toString());
    assertTrue(isWithinLimit, () -> "A node has read too much. " + line);
  }

  void report(String line) throws IOException {
    System.out.println("  " + line);
    Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
