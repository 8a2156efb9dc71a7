package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the progress that {@code status} shows for partition moves. */
class PendingMovesTest {
  private static final long GIB = 1L << 30;

  /**
   * A simulated drain of broker 100: its replica of {@code t-0} is moving to broker 2, and its
   * replica of {@code t-1} has not moved yet.
   */
  private static final String DRAINING_STATE = """
      partitions: |
        Topic: t Partition: 0 Leader: 0 Replicas: 0,2,100 Isr: 0,100 Adding Replicas: 2 Removing Replicas: 100 Elr:
        Topic: t Partition: 1 Leader: 1 Replicas: 1,100 Isr: 1,100 Elr:
      options: |
        Dynamic configs for broker 2 are:
          follower.replication.throttled.rate=1048576 sensitive=false synonyms={}
        {"brokers":[%s,%s,%s,%s]}
      """.formatted(
          logDirsJson(0, 4 * GIB, 0),
          logDirsJson(1, 0, 2 * GIB),
          logDirsJson(2, GIB, 0),
          logDirsJson(100, 4 * GIB, 2 * GIB));

  private static String logDirsJson(int broker, long first, long second) {
    return """
        {"broker":%s,"logDirs":[{"totalBytes":%s,"usableBytes":%s,"partitions":[\
        {"partition":"t-0","size":%s},{"partition":"t-1","size":%s}]}]}""".formatted(broker, 20 * GIB, 20 * GIB - first - second, first, second);
  }

  private static List<String> statusOutput(String bundle, String state) throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests(bundle);
    List<String> lines = new ArrayList<>();
    Status.queryAndDiagnose(
        committed, new SimulatedKubernetes(committed, YamlNodes.parse(state)), lines::add);
    return lines;
  }

  /** Both partitions also get a third replica, which is the default of their declared topic. */
  @Test
  void countsRunningAndQueuedMovesDuringDrain() throws Exception {
    List<String> lines = statusOutput("broker-draining", DRAINING_STATE);
    int start = lines.indexOf("  partitions: 2, all in sync");
    assertEquals(
        List.of(
            "  move: 2 partitions and 11.0 GiB left, which takes 62 min or more at 1.0 MiB/s per broker",
            "  broker        replicas  size     disk used         state",
            "  kafka-0       1         4.0 GiB  20 % of 20.0 GiB  receiving",
            "  kafka-1       1         2.0 GiB  10 % of 20.0 GiB  receiving",
            "  kafka-2       1         1.0 GiB  5 % of 20.0 GiB   receiving",
            "  kafka-more-0  2         6.0 GiB  30 % of 20.0 GiB  draining"),
        lines.subList(start + 1, start + 7));
  }

  @Test
  void drainedBrokerIsSafeToRemove() throws Exception {
    List<String> lines = statusOutput("broker-draining", "state: drained");
    assertTrue(
        lines.stream().anyMatch(line -> line.matches("  kafka-more-0 +0 .*empty, safe to remove")),
        lines::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      broker-draining     | {exec: 'command terminated with exit code 137'}
      broker-draining     | {partitions: 'org.apache.kafka.common.errors.TimeoutException'}
      broker-draining     | {partitions: 'Topic: t Partition: 0 Leader: none Replicas: 100 Isr: 100'}
      controller-draining | {partitions: 'Topic: t Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1'}
      """)
  void brokerIsNotSafeToRemoveIfItMayBeNeeded(String bundle, String state) throws Exception {
    List<String> lines = statusOutput(bundle, state);
    assertFalse(lines.toString().contains("safe to remove"), lines::toString);
  }

  @Test
  void omitsBrokerTableWhenNoPartitionsMove() throws Exception {
    List<String> lines = statusOutput("broker-removed", "state: healthy");
    assertFalse(lines.toString().contains("disk used"), lines::toString);
  }
}
