package io.github.kafkak3s.brokers.local.child;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a child process exits with its parent. */
@Tag("slow")
class ParentWatchTest {
  /** A main class that never exits by itself. */
  public static final class Sleeper {
    private Sleeper() {}

    /** Prints a marker line and sleeps forever. */
    public static void main(String[] args) throws Exception {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("shut down")));
      System.out.println("asleep");
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  private static Process startSleeper() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            Classpath.locationOf(ParentWatch.class)
                + File.pathSeparator
                + Classpath.locationOf(ParentWatchTest.class),
            ParentWatch.class.getName(),
            Sleeper.class.getName())
        .start();
  }

  @Test
  void childRunsShutdownHooksWhenAskedToTerminate() throws Exception {
    Process child = startSleeper();
    try (var out = child.inputReader()) {
      assertEquals("asleep", out.readLine());
      child.getOutputStream().write(ParentWatch.TERMINATE);
      child.getOutputStream().flush();
      assertEquals("shut down", out.readLine());
      assertEquals(143, child.waitFor());
    } finally {
      child.destroyForcibly();
    }
  }

  @Test
  void childExitsWhenStdinCloses() throws Exception {
    Process child = startSleeper();
    try (var out = child.inputReader()) {
      assertEquals("asleep", out.readLine());
      assertTrue(child.isAlive());
      // Close the pipe, as the kernel does when the parent dies.
      child.getOutputStream().close();
      assertTrue(child.waitFor(30, TimeUnit.SECONDS));
      assertEquals(130, child.exitValue());
    } finally {
      child.destroyForcibly();
    }
  }
}
