package io.github.kafkak3s.node.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockComparisonTest {
  private static final long MINUTE = 60_000;
  private static final long NOW = 1_000_000 * MINUTE;

  @ParameterizedTest(name = "{0}")
  @CsvSource(textBlock = """
      two peers agree,                      60 61,         0,  true,  60
      one peer is behind,                   0 60,          60, false, 0
      this node is behind,                  -60 -61,       0,  false, -60
      this node is in the middle,           -60 60,        60, false, 0
      the peers disagree,                   60 600,        0,  false, 60
      below the limit,                      14 14,         14, false, 14
      the only peer is behind,              60,            0,  false, 60
      a jump away from the only peer,       60,            60, true,  60
      the only peer has booted in the past, 9000,          60, false, 9000
      a controller shares the wrong clock,  0 60 60 60 60, 0,  true,  60
      two pods share a clock that is behind, 0 0 0 60 60,  60, false, 0
      """)
  void votes(String name, String offsets, long jump, boolean isAhead, long median) {
    assertEquals(isAhead, comparison(offsets).isFarAhead(jump * MINUTE), name);
    assertEquals(Optional.of(median * MINUTE), comparison(offsets).medianOffsetMillis());
  }

  @ParameterizedTest
  @CsvSource({
    "5 true true NONE, 60000",
    "5 true true NONE, -1",
    "5 true, 0",
    "99999999999999999999 true true NONE, 0"
  })
  void ignoresDistortedOrMalformedResponse(String page, long roundTrip) {
    assertEquals(Optional.empty(), PeerClock.parse("peer", page + "\n", NOW, NOW + roundTrip));
  }

  @Test
  void ignoresComparisonDuringWhichClockWasCorrected() {
    ClockReading right = new ClockReading(NOW, 0);
    ClockReading ahead = new ClockReading(NOW + 60 * MINUTE, 0);
    ClockWatch watch =
        new ClockWatch(true, false, right, new FrozenTimers("self", true, () -> false));
    assertEquals(ClockWatch.Action.NONE, watch.decide(ahead, comparison("60 60"), right));
    assertEquals(ClockWatch.Action.HALT, watch.decide(ahead, comparison("60 60"), ahead));
  }

  @Test
  void jumpAtBootCountsFromLastWriteToMetadataLog(@TempDir Path disk) throws IOException {
    ClockReading now = new ClockReading(NOW, 7);
    assertEquals(0, now.jumpSince(ClockGuard.lastRun(disk, now)));
    Path log = Files.createDirectory(disk.resolve("__cluster_metadata-0"));
    Files.createFile(log.resolve("quorum-state"));
    Files.setLastModifiedTime(
        Files.createFile(log.resolve("0".repeat(20) + ".log")), FileTime.fromMillis(NOW - MINUTE));
    assertEquals(MINUTE, now.jumpSince(ClockGuard.lastRun(disk, now)));
  }

  private static ClockComparison comparison(String offsetMinutes) {
    List<PeerClock> peers = Stream.of(offsetMinutes.split(" "))
        .map(offset -> PeerClock.page(
            NOW - Long.parseLong(offset) * MINUTE, true, true, PeerClock.Restart.NONE))
        .map(page -> PeerClock.parse("peer", page, NOW, NOW).orElseThrow())
        .toList();
    return new ClockComparison(peers, peers.size());
  }
}
