package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.node.Answer.Disk;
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
      Disk localDisk, Disk peerDisk, boolean mayBootstrap, NewClusterCheck expected) {
    Map<String, Answer> answers = answers(peerDisk, "process");
    assertEquals(expected, NewClusterCheck.of(localDisk, mayBootstrap, answers, answers));
  }

  @Test
  void waitsForSecondRoundOfAnswers() {
    assertEquals(
        NewClusterCheck.UNCONFIRMED,
        NewClusterCheck.of(Disk.EMPTY, true, Map.of(), answers(Disk.EMPTY, "process")));
  }

  /**
   * If a controller restarted between two rounds of handshakes, it may have formatted its disk and
   * voted in the meantime.
   */
  @Test
  void waitsIfControllerRestartedBetweenRounds() {
    assertEquals(
        NewClusterCheck.UNCONFIRMED,
        NewClusterCheck.of(
            Disk.EMPTY, true, answers(Disk.EMPTY, "old"), answers(Disk.EMPTY, "new")));
  }

  private static Map<String, Answer> answers(Disk disk, String process) {
    return Map.of("kafka-1", new Answer(Disk.EMPTY, "one"), "kafka-2", new Answer(disk, process));
  }
}
