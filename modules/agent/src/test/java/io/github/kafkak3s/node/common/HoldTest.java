package io.github.kafkak3s.node.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldTest {
  @TempDir
  private Path directory;

  private static Set<String> reportedKeys(Hold hold) {
    Map<String, Long> values = new TreeMap<>();
    hold.report(values);
    return values.keySet();
  }

  @ParameterizedTest
  @CsvSource({
    "COMPARING, hold.COMPARING, start-broker",
    "NEW_DISK, newDisk.waiting, start-broker",
    "DAMAGE, hold.DAMAGE, ignore-damage",
    "FOREIGN_DISK, hold.FOREIGN_DISK, ignore-lineage",
    "CLOCK, clock.held, ignore-clock"
  })
  void isReportedUntilItIsOverridden(Hold.Reason reason, String key, String file)
      throws IOException {
    Hold hold = new Hold(reason, directory);
    hold.begin();
    assertFalse(hold.endIfOverridden());
    assertEquals(Set.of(key, "holdSeconds." + reason), reportedKeys(hold));

    Files.createFile(directory.resolve(file));
    hold.begin();

    assertTrue(hold.endIfOverridden());
    assertEquals(Set.of(), reportedKeys(hold));
  }

  @Test
  void ignoresOverrideFromBeforeItsBeginning() throws IOException {
    Hold hold = new Hold(Hold.Reason.SHORT_LOG, directory);
    Files.createFile(directory.resolve("start-broker"));

    hold.begin(List.of("orders-0"));

    assertFalse(hold.endIfOverridden());
    assertEquals(Set.of("hold.SHORT_LOG.orders-0", "holdSeconds.SHORT_LOG"), reportedKeys(hold));
  }
}
