package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskBottlenecksTest {

  /**
   * A broker is given as its produce time and sync time in ms, sync percent and CPU wait percent.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      slow leader         | 600 2 2 0    | 600 250 180 1  | Kafka's disk on node node-2 slows down all writes
      slow follower       | 600 2 2 0    | 0 250 95 1     | Kafka's disk on node node-2 slows down all writes
      all disks at limit  | 180 15 200 5 | 170 18 220 5   | The disks limit the rate of writes
      one a bit slower    | 400 40 200 5 | 400 90 220 5   | The disks limit the rate of writes
      disks and CPU busy  | 377 37 150 58 | 432 49 198 54 | The disks limit the rate of writes
      CPU adds the most   | 300 20 200 130 | 300 20 200 130 |
      idle                | 0 0 0 0      | 0 0 0 0        |
      fast and busy disks | 20 2 150 10  | 20 2 150 10    |
      busy CPU            | 300 20 90 80 | 300 25 90 80   |
      one starved pod     | 300 2 5 0    | 300 80 90 150  |
      few writes          | 150 2 1 0    | 150 70 5 0     |
      slow network        | 900 2 5 0    | 900 2 5 0      |
      """)
  void namesDisksOnlyIfProducersWaitForThem(String name, String others, String second, String cause)
      throws Exception {
    assertCause(cause, report(others, 100), report(second, 100));
  }

  /** The first five rows are figures of {@code tools/bench/sync}. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      100 partitions       | 87 2 223 225 | 87 2 223 225 | 60000 | Syncing many small batches slows down writes
      900 partitions       | 83 2 99 218  | 83 2 99 218  | 30000 | Syncing many small batches slows down writes
      light load           | 17 2 100 185 | 17 2 100 185 | 30000 |
      one topic syncs      | 52 3 17 199  | 52 3 17 199  | 3100  |
      busy without syncing | 53 9 2 207   | 53 9 2 207   | 120   |
      one starved pod      | 90 1 10 0    | 90 9 90 150  | 6000  |
      slow disks           | 180 15 200 5 | 180 15 200 5 | 8000  | The disks limit the rate of writes
      """)
  void namesFrequentSyncsOnlyIfTheyDelayProducers(
      String name, String others, String second, int syncs, String cause) throws Exception {
    assertCause(cause, report(others, syncs), report(second, syncs));
  }

  private static void assertCause(String cause, String others, String second) throws Exception {
    String state =
        "{usage: {kafka-0: '%1$s', kafka-1: '%2$s', kafka-2: '%1$s'}}".formatted(others, second);

    List<Problem> problems = new SimulatedKubernetes(
            SimulatedStates.loadCommittedManifests("smallest"), YamlNodes.parse(state))
        .problems();

    assertEquals(
        Stream.ofNullable(cause).toList(), problems.stream().map(Problem::cause).toList());
  }

  private static String report(String broker, int syncs) {
    List<Long> values = Stream.of(broker.split(" ")).map(Long::valueOf).toList();
    return ("traffic.bytesIn=1 produce.count=%s produce.micros=%s sync.count=%s sync.micros=%s"
            + " sync.busyPercent=%s sync.cpuWaitPercent=%s")
        .formatted(
            Long.signum(values.get(0)) * 100,
            values.get(0) * 1_000,
            Long.signum(values.get(1)) * syncs,
            values.get(1) * 1_000,
            values.get(2),
            values.get(3));
  }
}
