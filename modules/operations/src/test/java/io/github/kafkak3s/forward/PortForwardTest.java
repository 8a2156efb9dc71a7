package io.github.kafkak3s.forward;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which {@code kubectl port-forward} messages trigger a restart. */
@Requires(Requirement.POSIX)
@Tag("slow")
class PortForwardTest {
  /**
   * A fake kubectl script. The forwarded port that it prints tells the test what happened: port 3
   * means that the script was restarted, and port 2 means that its output was read to the end.
   */
  private static final String FAKE_KUBECTL_SCRIPT = """
      cd "$0"
      if [ -f called ]; then echo 'Forwarding from 127.0.0.1:3 -> 9092'; exec sleep 120; fi
      touch called
      echo 'Forwarding from 127.0.0.1:1 -> 9092'
      cat said
      echo 'Forwarding from 127.0.0.1:2 -> 9092'
      exec sleep 120
      """;

  @TempDir
  private Path directory;

  private boolean restartsAfter(String line) throws Exception {
    Files.writeString(directory.resolve("said"), line + "\n");
    PortForward forward = new PortForward(
        List.of("sh", "-c", FAKE_KUBECTL_SCRIPT, directory.toString()), "kafka-0", 9092);
    forward.start();
    try {
      long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      while (port(forward) < 2) {
        assertTrue(System.nanoTime() < end);
        Thread.sleep(20);
      }
      return port(forward) == 3;
    } finally {
      forward.close();
    }
  }

  private static int port(PortForward forward) {
    try {
      return forward.localPort();
    } catch (IOException e) {
      return 0;
    }
  }

  @Test
  void keepsRunningWhenOneClientDisconnects() throws Exception {
    assertFalse(restartsAfter("""
        E1225 18:33:19.847281   30532 portforward.go:391] "Unhandled Error" err="error copying from remote stream to local connection: write: broken pipe"
        E0614 17:12:16.778427  598436 portforward.go:398] error copying from local connection to remote stream: read: connection reset by peer"""));
  }

  @Test
  void restartsWhenPodIsReplaced() throws Exception {
    assertTrue(
        restartsAfter(
            "E0614 17:12:16.778427  598436 portforward.go:409] an error occurred forwarding 1 -> 9092: failed to find sandbox"));
  }
}
