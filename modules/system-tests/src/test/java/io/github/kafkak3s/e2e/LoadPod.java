package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.faults.workload.LoadProducer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs a producer beside the workload, to give the cluster data or load. */
final class LoadPod {
  /** Sixteen such records fill a mebibyte. */
  private static final int BULK_RECORD_BYTES = 65_536;

  /** The time that the producer gets to reach a rate. It includes the delivery of a backlog. */
  private static final Duration RATE_TIME = Duration.ofMinutes(3);

  private final ClientPod pod;
  private final Path directory;
  private long acknowledged;

  LoadPod(FaultSite site, Path directory) {
    this.pod = new ClientPod(site, "load", directory);
    this.directory = directory;
  }

  /**
   * Writes an amount such as {@code 512M} or {@code 5G} as fast as possible, and returns the rate.
   */
  String write(String topic, String amount) {
    long number = Long.parseLong(amount.substring(0, amount.length() - 1));
    long bytes = number << (amount.endsWith("G") ? 30 : 20);
    launch(topic, LoadProducer.UNLIMITED, BULK_RECORD_BYTES, bytes / BULK_RECORD_BYTES);
    return awaitExit();
  }

  void start(String topic, String recordsPerSecond, int recordBytes) {
    launch(topic, recordsPerSecond, recordBytes, Long.MAX_VALUE);
  }

  /** Waits until all records are delivered, and returns the rate. */
  String stop() throws IOException {
    Path request = Files.createFile(directory.resolve(LoadProducer.STOP_REQUEST));
    String result = awaitExit();
    Files.delete(request);
    return result;
  }

  /** Waits until ten seconds that begin after this call have a rate in a range, and returns it. */
  String awaitRate(long lowest, long highest) {
    int earlierLines = readRates().size() + 1;
    Wait.until("the load has " + lowest + " to " + highest + " records/s", RATE_TIME, () -> {
      List<String> lines = readRates();
      assertTrue(lines.size() > earlierLines, "There is no new rate");
      String line = lines.get(lines.size() - 1);
      long rate = Long.parseLong(line.split(" ", -1)[1]);
      assertTrue(rate >= lowest && rate <= highest, line);
      return true;
    });
    List<String> lines = readRates();
    return lines.get(lines.size() - 1);
  }

  /** Returns the number of records of all loads that have ended. */
  long acknowledged() {
    return acknowledged;
  }

  void delete() {
    pod.delete();
  }

  private void launch(String topic, String recordsPerSecond, int recordBytes, long count) {
    pod.start(
        LoadProducer.class,
        "-Xmx256m",
        List.of(topic, recordsPerSecond, Integer.toString(recordBytes), Long.toString(count)));
  }

  private String awaitExit() {
    Wait.until("the load has ended", () -> pod.phase().matches("Succeeded|Failed"));
    String log = pod.log();
    assertEquals("Succeeded", pod.phase(), log);
    pod.delete();
    String result =
        log.lines().filter(line -> line.startsWith("Wrote ")).findFirst().orElseThrow();
    acknowledged += Long.parseLong(result.split(" ", -1)[1]);
    return result;
  }

  private List<String> readRates() {
    Path file = directory.resolve(LoadProducer.RATE_FILE);
    return Files.exists(file) ? assertDoesNotThrow(() -> Files.readAllLines(file)) : List.of();
  }
}
