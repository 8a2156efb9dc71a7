package io.github.kafkak3s.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A Java agent that tells the readiness probe when the replicas of a broker are in sync. It runs in
 * the broker's own JVM: a tool of Kafka would need a JVM of its own for each question, on a busy
 * node longer than any probe may take.
 *
 * <p>{@code -javaagent:<jar>=<properties file of the broker>,<file>} writes into the file what is
 * missing, or {@value #READY}. From then on it asks no more until Kafka starts again.
 */
public final class ReadinessAgent {
  /** What the file says as soon as all replicas have been in sync once. */
  public static final String READY = "in sync";

  private static final long PAUSE_MS = 1_000;

  private ReadinessAgent() {}

  /** Called by the JVM before Kafka's own main method. */
  public static void premain(String arguments) throws IOException {
    int comma = arguments.lastIndexOf(',');
    ControllerFile broker = new ControllerFile(Path.of(arguments.substring(0, comma)));
    Path state = Path.of(arguments.substring(comma + 1));
    // The file of the last start is still there.
    write(state, "");
    Thread thread = new Thread(() -> watch(new OwnReplicas(broker), state), "readiness");
    thread.setDaemon(true);
    thread.start();
  }

  private static void watch(OwnReplicas replicas, Path state) {
    String said = "";
    while (!said.equals(READY)) {
      try {
        Thread.sleep(PAUSE_MS);
        String now = replicas.missing().orElse(READY);
        if (!now.equals(said)) {
          write(state, now);
          said = now;
        }
      } catch (IOException e) {
        said = e.toString(); // Written again after the pause.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    replicas.close();
  }

  /** The probe never reads half of a sentence. */
  private static void write(Path state, String text) throws IOException {
    Path next = state.resolveSibling(state.getFileName() + ".next");
    Files.writeString(next, text + "\n");
    Files.move(next, state, StandardCopyOption.ATOMIC_MOVE);
  }
}
