package io.github.kafkak3s.forward;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs {@code kubectl port-forward} for one pod and restarts it whenever it exits, for example
 * after the pod is replaced.
 */
final class PortForward {
  private static final Pattern FORWARDING_LINE =
      Pattern.compile("Forwarding from 127\\.0\\.0\\.1:([0-9]+) .*");

  /**
   * Matches the errors that kubectl prints after the pod was replaced. Older kubectl versions keep
   * running after such an error, but no longer forward the port. The message "error copying from"
   * is not matched, because it only means that one client disconnected early.
   */
  private static final Pattern FAILURE_LINE =
      Pattern.compile("(?i)(?!.*error copying from).*(\\berror\\b|lost connection).*");

  private static final Pattern DEBUG_LINE = Pattern.compile("[EWI][0-9]{4} .*\\.go:[0-9]+].*");

  private static final long RESTART_DELAY_MILLIS = 1_000;

  private final List<String> command;
  private final String pod;
  private final CountDownLatch first = new CountDownLatch(1);
  private volatile int port;
  private volatile boolean isClosed;
  private volatile Process process;
  private volatile String lastMessage = "";

  PortForward(List<String> kubectl, String pod, int port) {
    this.pod = pod;
    this.command = new ArrayList<>(kubectl);
    command.addAll(List.of("port-forward", "--address=127.0.0.1", "pod/" + pod, ":" + port));
  }

  void start() {
    Thread thread = new Thread(this::runKubectlUntilClosed, pod);
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the local port that kubectl currently forwards to the pod. */
  int localPort() throws IOException {
    if (port == 0) {
      throw new IOException(
          lastMessage.isEmpty() ? "kubectl port-forward is starting" : lastMessage);
    }
    return port;
  }

  /** Waits for the first attempt to succeed or fail, and returns whether the port is forwarded. */
  boolean awaitFirstAttempt() {
    try {
      first.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return port != 0;
  }

  void close() {
    isClosed = true;
    if (process != null) {
      process.destroy();
    }
  }

  /** Prints why the broker is unreachable, unless the previous message was identical. */
  void reportUnreachable(IOException failure) {
    printIfChanged(String.valueOf(failure.getMessage()));
  }

  private synchronized void printIfChanged(String text) {
    if (!text.equals(lastMessage)) {
      lastMessage = text;
      System.out.println(pod + ": " + text);
    }
  }

  private void runKubectlUntilClosed() {
    while (!isClosed) {
      try {
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        monitorKubectlOutput(process);
      } catch (IOException | UncheckedIOException e) {
        printIfChanged(e.getMessage());
      }
      port = 0;
      first.countDown();
      try {
        Thread.sleep(RESTART_DELAY_MILLIS);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private void monitorKubectlOutput(Process kubectl) throws IOException {
    try (BufferedReader lines = kubectl.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher forwards = FORWARDING_LINE.matcher(line);
        if (forwards.matches()) {
          port = Integer.parseInt(forwards.group(1));
          printIfChanged("forwarded");
          first.countDown();
        } else if (port != 0 && FAILURE_LINE.matcher(line).matches()) {
          printIfChanged(line.strip());
          return;
        } else if (port == 0 && !DEBUG_LINE.matcher(line).matches()) {
          printIfChanged(line.strip());
        }
      }
    } finally {
      kubectl.destroy();
    }
  }
}
