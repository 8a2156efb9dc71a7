package io.github.kafkak3s.node.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.node.format.HandshakeReply.DiskState;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewClusterCheckTest {
  @ParameterizedTest
  @CsvSource({
    "EMPTY, EMPTY, true, SAFE",
    "EMPTY, PERMITTED, true, SAFE",
    "EMPTY, RUNNING, true, CONTROLLER_MAY_HAVE_METADATA",
    "EMPTY, UNKNOWN, true, CONTROLLER_MAY_HAVE_METADATA",
    "EMPTY, LOST, true, RECORDS_EXIST",
    "LOST, EMPTY, true, RECORDS_EXIST",
    "EMPTY, EMPTY, false, BOOTSTRAP_DISABLED"
  })
  void allowsNewClusterOnlyIfEveryDiskIsEmpty(
      DiskState localDisk, DiskState peerDisk, boolean mayBootstrap, NewClusterCheck expected) {
    Map<String, HandshakeReply> answers = answers(peerDisk, "process");
    assertEquals(expected, NewClusterCheck.evaluate(localDisk, mayBootstrap, answers, answers));
  }

  @Test
  void waitsForSecondRoundOfAnswers() {
    assertEquals(
        NewClusterCheck.UNCONFIRMED,
        NewClusterCheck.evaluate(
            DiskState.EMPTY, true, Map.of(), answers(DiskState.EMPTY, "process")));
  }

  /**
   * If a controller restarted between two rounds of handshakes, it may have formatted its disk and
   * voted in the meantime.
   */
  @Test
  void waitsIfControllerRestartedBetweenRounds() {
    assertEquals(
        NewClusterCheck.UNCONFIRMED,
        NewClusterCheck.evaluate(
            DiskState.EMPTY,
            true,
            answers(DiskState.EMPTY, "old"),
            answers(DiskState.EMPTY, "new")));
  }

  private static Map<String, HandshakeReply> answers(DiskState disk, String process) {
    return Map.of(
        "kafka-1",
        new HandshakeReply(DiskState.EMPTY, "one"),
        "kafka-2",
        new HandshakeReply(disk, process));
  }
}
