package io.github.kafkak3s.backup.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the order of uploads with a ledger on a real broker, and a simulated clock. */
@Requires(Requirement.LINUX)
@Tag("slow")
class UploadTurnTest {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final Duration OFTEN = Duration.ofMillis(200);
  private static final Duration NEVER = Duration.ofDays(1);

  private static BareNodes nodes;
  private static Admin admin;

  private final List<UploadTurn> turns = new ArrayList<>();
  private volatile Instant now = START;

  @TempDir
  Path directory;

  @BeforeAll
  static void startBroker() throws Exception {
    nodes = BareNodes.of(SampleBundles.RELEASE);
    nodes
        .createNode(
            0,
            nodes
                .combinedNodeConfig(0, 0)
                .with("advertised.listeners", nodes.formatListener("PLAINTEXT", 0)))
        .format()
        .start()
        .awaitLog("Kafka Server started");
    admin = Admin.create(clientConfig());
    BackupLedger.createTopic(admin);
  }

  @AfterAll
  static void stopBroker() throws Exception {
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    if (nodes != null) {
      nodes.close();
    }
  }

  @AfterEach
  void releaseTurns() throws Exception {
    for (UploadTurn turn : turns) {
      turn.release();
    }
  }

  @Test
  void largeUploadsRunOneAfterAnother() throws Exception {
    UploadTurn first = startBackup("kafka-0", 50, OFTEN);
    UploadTurn second = startBackup("kafka-1", 50, OFTEN);
    UploadTurn third = startBackup("kafka-2", 50, NEVER);
    setMinute(90);
    assertEquals(Optional.empty(), first.findBrokerAhead(admin));
    awaitBrokerAhead(second, "kafka-0");

    first.release();
    assertEquals(Optional.empty(), second.findBrokerAhead(admin));
    awaitBrokerAhead(third, "kafka-1");

    second.release();
    assertEquals(Optional.empty(), third.findBrokerAhead(admin));
  }

  @Test
  void remainingBrokersStillTakeTurnsAfterHungUpload() throws Exception {
    startBackup("kafka-0", 5, OFTEN);
    UploadTurn second = startBackup("kafka-1", 5, OFTEN);
    UploadTurn third = startBackup("kafka-2", 5, NEVER);
    awaitBrokerAhead(third, "kafka-0");
    assertWaitEnds(second, 48);
    setMinute(60);
    awaitBrokerAhead(third, "kafka-1");
  }

  /** The backups of earlier releases do not renew their lease either. */
  @Test
  void killedBackupDelaysOthersForFiveMinutes() throws Exception {
    startBackup("kafka-0", 50, NEVER);
    assertWaitEnds(startBackup("kafka-1", 50, NEVER), 5);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 5", "50, 0, 5", "0, 50, 5", "5, 5, 48", "5, 50, 48", "1000, 1000, 240"})
  void waitForHungUploadDependsOnSmallerBackup(int hungGib, int waitingGib, int minutes)
      throws Exception {
    startBackup("kafka-0", hungGib, OFTEN);
    assertWaitEnds(startBackup("kafka-1", waitingGib, NEVER), minutes);
  }

  private void assertWaitEnds(UploadTurn turn, int minute) throws Exception {
    awaitBrokerAhead(turn, "kafka-0");
    setMinute(minute - 1);
    awaitBrokerAhead(turn, "kafka-0");
    setMinute(minute);
    assertEquals(Optional.empty(), turn.findBrokerAhead(admin));
  }

  private UploadTurn startBackup(String broker, long changedGib, Duration renewalInterval)
      throws Exception {
    UploadTurn turn = new UploadTurn(new BackupLedger(clientConfig()), broker, () -> now);
    turns.add(turn);
    turn.acquire(renewalInterval, new Report(directory.resolve(broker), "", System.out));
    turn.allowTimeFor(changedGib << 30);
    return turn;
  }

  private void setMinute(int minute) {
    now = START.plus(Duration.ofMinutes(minute));
  }

  /** Waits, because a lease is expired from a jump of the clock until its next renewal. */
  private static void awaitBrokerAhead(UploadTurn turn, String broker) {
    Polling.until(() -> turn.findBrokerAhead(admin), Optional.of(broker)::equals);
  }

  private static Map<String, Object> clientConfig() {
    return Map.of("bootstrap.servers", nodes.address(0) + ":" + BareNodes.CLIENT_PORT);
  }
}
