package io.github.kafkak3s.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * A Java agent that reports to the readiness probe when a broker's replicas are in sync. It runs in
 * the broker's JVM, because starting a Kafka tool for each probe takes too long on a busy node. It
 * does not instrument any class.
 *
 * <p>{@code -javaagent:<jar>=<broker properties>,<status file>} writes either the reason for not
 * being ready or {@value #READY} to the status file. The agent stops once the broker is ready.
 */
public final class ReadinessAgent {
  /** The content of the status file once all replicas have been in sync. */
  public static final String READY = "in sync";

  private static final long PAUSE_MS = 1_000;

  private ReadinessAgent() {}

  /** Starts the agent. The JVM calls this before Kafka's main method. */
  public static void premain(String arguments) throws IOException {
    int comma = arguments.lastIndexOf(',');
    NodeProperties broker = new NodeProperties(Path.of(arguments.substring(0, comma)));
    Path state = Path.of(arguments.substring(comma + 1));
    // Clear the status left by the previous run of the container.
    writeStatusFile(state, "");
    Thread thread =
        new Thread(() -> pollUntilInSync(new LocalReplicaSyncCheck(broker), state), "readiness");
    thread.setDaemon(true);
    thread.start();
  }

  private static void pollUntilInSync(LocalReplicaSyncCheck replicas, Path state) {
    String written = "";
    boolean isReady = false;
    while (!isReady) {
      try {
        Thread.sleep(PAUSE_MS);
        Optional<String> reason = replicas.reasonNotReady();
        String status = reason.orElse(READY);
        if (!status.equals(written)) {
          writeStatusFile(state, status);
          written = status;
        }
        isReady = reason.isEmpty();
      } catch (IOException e) {
        // Ignore the error, because the next poll writes the status file again.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    replicas.close();
  }

  /** Replaces the status file atomically. */
  private static void writeStatusFile(Path state, String text) throws IOException {
    Path next = state.resolveSibling(state.getFileName() + ".next");
    Files.writeString(next, text + "\n");
    Files.move(next, state, StandardCopyOption.ATOMIC_MOVE);
  }
}
