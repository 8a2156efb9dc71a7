package io.github.kafkak3s.node.scrub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrubProgressTest {
  private static final long DAY = 86_400;

  @TempDir
  private Path disk;

  @Test
  void continuesPassAfterRestart() {
    new ScrubProgress(disk, DAY).advance("orders-1", 500);
    ScrubProgress restarted = new ScrubProgress(disk, 3 * DAY);

    assertTrue(restarted.beginIfDue(3 * DAY));
    assertEquals("orders-1", restarted.partition());
    assertEquals(500, restarted.offsetIn("orders-1"));
    assertEquals(0, restarted.offsetIn("orders-2"));
    assertEquals(2 * DAY, restarted.ageSeconds(3 * DAY));
  }

  @ParameterizedTest
  @CsvSource({"16, false", "17, true", "1, true"})
  void repeatsWeeklyAndAfterTimeInFuture(long day, boolean isDue) {
    new ScrubProgress(disk, 10 * DAY).complete(11 * DAY);
    assertEquals(isDue, new ScrubProgress(disk, day * DAY).beginIfDue(day * DAY));
  }

  @Test
  void startsOverIfItsFileIsDamaged() throws IOException {
    Files.write(disk.resolve("scrub-progress"), new byte[] {0, -1, 0});
    assertTrue(new ScrubProgress(disk, DAY).beginIfDue(DAY));
  }
}
