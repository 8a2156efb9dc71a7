package io.github.kafkak3s.manifests.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the check with a stub for {@code stat}, and with {@code printf} in place of Kafka. */
@Requires(Requirement.BASH)
class FreeSpaceCheckTest {
  private static final List<String> COMMAND = FreeSpaceCheck.command(
      Resources.readText(FreeSpaceCheck.class, FreeSpaceCheck.TEMPLATE),
      List.of("/var/lib/kafka/data-0", "/var/lib/kafka/data-1"));
  private static final String ENOUGH = disk(16384, "16384", 1_000_000);
  private static final String TOO_LITTLE = disk(16383, "16384", 1_000_000);
  private static final String FAILED = "return 1";
  private static final String STARTED = "0 started with two words";

  @Test
  void startsKafkaWithItsArguments() throws Exception {
    assertEquals(STARTED, run(ENOUGH, disk(1L << 32, "4294967296", 1L << 33)));
  }

  @Test
  void namesTheFullVolume() throws Exception {
    assertEquals(refusal("data-0"), run(TOO_LITTLE, ENOUGH));
    assertEquals(refusal("data-1"), run(ENOUGH, disk(0, "16384", 1_000_000)));
  }

  @ParameterizedTest
  @CsvSource({"16383, 1000000", "0, 2000", "199, 2000"})
  void refusesVolumeWithoutEnoughInodes(String free, long total) throws Exception {
    assertEquals(
        refusal("data-1").replace("64 MiB free", "more free inodes"),
        run(ENOUGH, disk(16384, free, total)));
  }

  /** Covers a small ext4, btrfs, and CephFS as GNU and BusyBox print it. */
  @ParameterizedTest
  @CsvSource({"200, 2000", "0, 0", "-1, 500000", "18446744073709551615, 500000"})
  void acceptsSmallOrUnlimitedNumberOfInodes(String free, long total) throws Exception {
    assertEquals(STARTED, run(ENOUGH, disk(16384, free, total)));
  }

  @Test
  void skipsOnlyTheVolumeThatHasFailed() throws Exception {
    assertEquals(STARTED, run(ENOUGH, FAILED));
    assertEquals(refusal("data-1"), run(FAILED, TOO_LITTLE));
  }

  /** Returns the body of a stub for {@code stat}, with blocks of 4 KiB. */
  private static String disk(long freeBlocks, String freeInodes, long totalInodes) {
    return "case $3 in %d) echo " + freeInodes + " ;; %c) echo " + totalInodes + " ;; *) echo '"
        + freeBlocks + " * 4096' ;; esac";
  }

  private static String refusal(String volume) {
    return """
        1 kafka-0 cannot start: No space left on device. Kafka needs 64 MiB free in /var/lib/kafka/%s.
        See: mvn kafka-k3s:explain -Dpage=full-disks\
        """.formatted(volume);
  }

  /** Returns the exit code and the output, given what {@code stat} does for each of two volumes. */
  private static String run(String first, String second) throws Exception {
    List<String> command = new ArrayList<>(COMMAND);
    String stub = "stat() { case $4 in *-0) %s ;; *) %s ;; esac; }\n".formatted(first, second);
    int script = command.indexOf("-c") + 1;
    command.set(script, stub + command.get(script));
    command.addAll(List.of("printf", "started with %s", "two words"));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("POD_NAME", "kafka-0");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return (process.waitFor() + " " + output).strip();
  }
}
