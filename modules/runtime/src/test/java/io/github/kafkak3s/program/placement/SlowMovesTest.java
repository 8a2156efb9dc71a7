package io.github.kafkak3s.program.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.program.admin.RecordedLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class SlowMovesTest {
  private final RecordedLog output = new RecordedLog();
  private final SlowMoves moves = new SlowMoves(output.log());

  @Test
  void logsEveryFiveMinutesWhileNoMoveCompletes() {
    IntStream.rangeClosed(0, 11).forEach(minute -> copyingAt(minute, 0, 1));
    assertEquals(
        List.of(
            "still copying orders-0, orders-1 after 5 minutes",
            "still copying orders-0, orders-1 after 10 minutes"),
        output.lines().stream()
            .map(line -> line.substring(0, line.indexOf('.')))
            .toList());
  }

  @Test
  void keepsWarningUntilMoveCompletes() {
    copyingAt(0, 0, 1);
    copyingAt(6, 0, 1);
    assertEquals(Optional.of(output.lines().get(0)), moves.warning());

    copyingAt(7, 1);
    assertEquals(Optional.empty(), moves.warning());
  }

  @Test
  void logsNothingWhileMovesCompleteOrNoneIsRunning() {
    copyingAt(0, 0, 1);
    copyingAt(4, 1);
    copyingAt(8, 1);
    copyingAt(9);
    copyingAt(60);
    assertEquals(List.of(), output.lines());
  }

  private void copyingAt(int minute, int... partitions) {
    moves.update(
        IntStream.of(partitions)
            .mapToObj(id -> new TopicPartition("orders", id))
            .toList(),
        TimeUnit.MINUTES.toNanos(minute));
  }
}
