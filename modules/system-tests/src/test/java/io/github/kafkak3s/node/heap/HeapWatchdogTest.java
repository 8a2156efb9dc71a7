package io.github.kafkak3s.node.heap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.tasks.TaskRunner;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the watchdog in a real JVM, which takes more than a minute. */
@Tag("all-releases")
class HeapWatchdogTest {
  /** Keeps the heap almost full for five minutes, without causing an OutOfMemoryError. */
  static final class AlmostFullHeap {
    private AlmostFullHeap() {}

    public static void main(String[] arguments) {
      TaskRunner tasks = new TaskRunner();
      tasks.add("heap-watchdog", HeapWatchdog.PAUSE_MILLIS, new HeapWatchdog()::run);
      tasks.start();
      Queue<byte[]> live = new ArrayDeque<>();
      long capacity = Runtime.getRuntime().maxMemory() / 1_024 * 95 / 100;
      Instant end = Instant.now().plusSeconds(300);
      while (Instant.now().isBefore(end)) {
        live.add(new byte[1_000]);
        if (live.size() > capacity) {
          live.remove();
        }
      }
    }
  }

  @Test
  void haltsJvmThatDoesLittleButCollectGarbage() throws Exception {
    Process jvm = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:+UseG1GC",
            "-XX:ParallelGCThreads=1",
            "-XX:+ExitOnOutOfMemoryError",
            "-cp",
            System.getProperty("java.class.path"),
            AlmostFullHeap.class.getName())
        .redirectErrorStream(true)
        .start();

    String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);

    assertTrue(output.contains("GC overhead limit exceeded"), output);
    assertEquals(3, jvm.waitFor());
  }
}
