package io.github.kafkak3s.node.election;

import static io.github.kafkak3s.node.election.ReplicaLog.NO_EPOCH;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.node.common.SampleMetadata;
import io.github.kafkak3s.node.evidence.ClusterHistory;
import io.github.kafkak3s.node.evidence.Durability;
import io.github.kafkak3s.node.evidence.RecordedMetadata;
import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each case, brokers 0 and 1 return after a power cut, and broker 2 does not. */
class ElectionRuleTest {
  private static final List<Integer> REPLICAS = List.of(0, 1, 2);
  private static final Durability DEFAULTS = new Durability(true, 2);
  private static final Optional<Obstacle> ELECTED = Optional.empty();
  private static final Optional<Obstacle> UNPROVEN = Optional.of(Obstacle.UNPROVEN);
  private static final Optional<Obstacle> CONFLICT = Optional.of(Obstacle.CONFLICT);

  private final RecordedMetadata metadata = new RecordedMetadata();
  private Map<String, String> overrides = Map.of();

  @BeforeEach
  void createPartition() {
    REPLICAS.forEach(metadata::register);
    metadata.createPartition(REPLICAS);
    reportAllInSync();
  }

  private void reportAllInSync() {
    REPLICAS.forEach(id -> metadata.report(id, DEFAULTS, State.IN_SYNC));
  }

  private void restart(int broker, Durability defaults, State state) {
    metadata.register(broker);
    metadata.report(broker, defaults, state);
  }

  private void cutPower() {
    metadata.changePartition().setLeader(-1);
    restart(0, DEFAULTS, State.LAGGING);
    restart(1, DEFAULTS, State.LAGGING);
  }

  /** Returns a log whose records have the given epochs. */
  private static ReplicaLog log(int broker, int highWatermark, int... epochs) {
    int last = epochs.length == 0 ? NO_EPOCH : epochs[epochs.length - 1];
    return new ReplicaLog(
        broker, 0, highWatermark, epochs.length, last, offset -> epochs[(int) offset]);
  }

  private static ReplicaLog emptiedLog(int broker, int end) {
    return new ReplicaLog(broker, end, end, end, NO_EPOCH, offset -> NO_EPOCH);
  }

  private static Candidates candidates(List<Integer> replicas, ReplicaLog... logs) {
    List<Integer> running = Stream.of(logs).map(ReplicaLog::broker).toList();
    return new Candidates(
        new SampleMetadata(running).offlinePartition(replicas).partitions().get(0), List.of(logs));
  }

  private static List<Integer> ranking(ReplicaLog... logs) {
    return candidates(REPLICAS, logs).rank(REPLICAS);
  }

  private Optional<Obstacle> decide(ClusterHistory history, Set<Integer> empty, ReplicaLog... logs)
      throws IOException {
    return new ElectionRule(candidates(REPLICAS, logs), history)
        .findObstacle(empty.stream().map(ReplicaLog::empty).toList(), Set.of(overrides));
  }

  private Optional<Obstacle> decide() throws IOException {
    return decide(metadata.readFrom(0), Set.of(), log(0, 1, 1), log(1, 1, 1, 1));
  }

  private Optional<Obstacle> decideWithThirdDiskEmpty(ReplicaLog... logs) throws IOException {
    return decide(metadata.readFrom(0), Set.of(2), logs);
  }

  @Test
  void ranksByEpochThenOffsetAndPutsAbsentReplicasLast() {
    assertEquals(List.of(2, 1, 0), ranking(log(1, 0, 1, 1, 1), log(2, 0, 1, 2)));
    assertEquals(List.of(1, 0, 2), ranking(log(0, 0, 1), log(1, 0, 1, 1)));
  }

  @Test
  void keepsOrderOfEqualLogs() {
    assertEquals(
        1, candidates(List.of(2, 1, 0), log(0, 0, 1), log(1, 0, 1)).best().broker());
  }

  @Test
  void ranksEmptiedLogAboveLogsWithOnlyDeletedRecords() {
    assertEquals(List.of(1, 0, 2), ranking(log(0, 0, 5, 5), emptiedLog(1, 3)));
    assertEquals(List.of(1, 0, 2), ranking(log(0, 0, 5, 5, 5), emptiedLog(1, 3)));
    assertEquals(List.of(0, 1, 2), ranking(log(0, 0, 5, 5, 5, 5), emptiedLog(1, 3)));
    assertEquals(List.of(1, 0, 2), ranking(emptiedLog(0, 2), emptiedLog(1, 3)));
  }

  @Test
  void electsIfBothSurvivorsHaveBeenInSync() throws IOException {
    cutPower();

    assertEquals(ELECTED, decide());
  }

  @Test
  void electsAfterSecondCutBeforeSurvivorHasServed() throws IOException {
    metadata.changePartition().setLeader(-1);
    metadata.register(0);
    cutPower();

    assertEquals(ELECTED, decide());
  }

  @Test
  void needsNoEvidenceIfAbsentDiskIsEmpty() throws IOException {
    assertEquals(ELECTED, decide(new ClusterHistory(9), Set.of(2), log(0, 1, 1), log(1, 1, 1, 1)));
    assertEquals(UNPROVEN, decide(new ClusterHistory(9), Set.of(), log(0, 1, 1), log(1, 1, 1, 1)));
  }

  @ParameterizedTest
  @CsvSource({
    "TOPIC, orders, min.insync.replicas",
    "TOPIC, orders, flush.messages",
    "BROKER, '', min.insync.replicas",
    "BROKER, 2, log.flush.interval.messages"
  })
  void settingCountsOnlyAfterReplicasWereInSyncWithIt(Type type, String resource, String property)
      throws IOException {
    metadata.changeConfig(type, resource, property);
    cutPower();
    assertEquals(UNPROVEN, decide());

    metadata.changePartition().setLeader(2);
    reportAllInSync();
    cutPower();
    assertEquals(ELECTED, decide());
  }

  @Test
  void ignoresOtherSettingsAndOtherTopics() throws IOException {
    metadata.changeConfig(Type.TOPIC, "orders", "retention.ms");
    metadata.changeConfig(Type.TOPIC, "payments", "min.insync.replicas");
    cutPower();

    assertEquals(ELECTED, decide());
  }

  @Test
  void waitsIfSurvivorHasRestartedWithSyncingAfterTheCut() throws IOException {
    restart(0, new Durability(false, 2), State.IN_SYNC);
    cutPower();

    assertEquals(UNPROVEN, decide());
  }

  @Test
  void waitsIfAbsentBrokerHadLowerDefaultThatTopicInherits() throws IOException {
    restart(2, new Durability(true, 1), State.IN_SYNC);
    cutPower();
    assertEquals(UNPROVEN, decide());

    overrides = Map.of("min.insync.replicas", "2");
    assertEquals(ELECTED, decide());
  }

  @Test
  void waitsIfAbsentBrokerHasServedWithoutReporting() throws IOException {
    metadata.register(2);
    assertEquals(ELECTED, decide());

    metadata.changePartition().setIsr(REPLICAS);
    assertEquals(UNPROVEN, decide());
  }

  @Test
  void waitsIfSurvivorHasNewDirectoryOrHasNotReported() throws IOException {
    cutPower();
    metadata.register(0);
    assertEquals(UNPROVEN, decide());

    metadata.report(0, DEFAULTS, State.NEW);
    assertEquals(UNPROVEN, decide());
  }

  @Test
  void otherOrderOfReplicasIsNotAMove() throws IOException {
    cutPower();
    metadata.changePartition().setReplicas(List.of(1, 0, 2));
    assertEquals(ELECTED, decide());

    metadata.changePartition().setReplicas(List.of(1, 0, 2, 3));
    metadata.changePartition().setReplicas(REPLICAS);
    assertEquals(UNPROVEN, decide());
  }

  /** Broker 0's second record may have been committed in epoch 3, after broker 1 had left. */
  @Test
  void higherEpochIsNotEnoughIfLogsDivergeAboveHighWatermark() throws IOException {
    cutPower();

    assertEquals(CONFLICT, decideWithThirdDiskEmpty(log(0, 1, 1, 1), log(1, 1, 1, 2)));
    assertEquals(ELECTED, decideWithThirdDiskEmpty(log(0, 1, 1, 1), log(1, 2, 1, 2)));
    assertEquals(ELECTED, decideWithThirdDiskEmpty(log(0, 0, 1), log(1, 0, 1, 2)));
  }

  @Test
  void emptiedLogSupersedesShorterLogUnlessItsOffsetsMayHaveBeenReused() throws IOException {
    cutPower();
    assertEquals(ELECTED, decideWithThirdDiskEmpty(emptiedLog(0, 3), log(1, 0, 1, 1)));

    metadata.changePartition().setLeader(1);
    cutPower();
    assertEquals(CONFLICT, decideWithThirdDiskEmpty(emptiedLog(0, 3), log(1, 0, 1, 1)));
  }
}
