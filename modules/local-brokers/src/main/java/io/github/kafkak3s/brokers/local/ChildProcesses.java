package io.github.kafkak3s.brokers.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Launches and tracks the child processes of a local cluster. Each child exits when its standard
 * input closes, so it cannot outlive this JVM even after a crash. See
 * {@link io.github.kafkak3s.brokers.local.child.ParentWatch}.
 */
final class ChildProcesses implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 30;

  /**
   * Environment variables that child processes inherit. They are needed for non-ASCII file names
   * and, on Windows, for networking.
   */
  private static final Set<String> INHERITED_VARIABLES =
      Set.of("LANG", "LC_ALL", "LC_CTYPE", "TZ", "SystemRoot", "SYSTEMROOT");

  private final Set<Process> running = ConcurrentHashMap.newKeySet();
  private boolean isClosed;

  /**
   * Starts a process whose output is appended to a file.
   *
   * @param environment variables to set in addition to the inherited variables
   */
  synchronized Process launch(
      List<String> command, Path workDirectory, Map<String, String> environment, Path output)
      throws LocalException {
    ProcessBuilder builder = new ProcessBuilder(command)
        .directory(workDirectory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    return launch(builder, environment);
  }

  /** Starts a process whose stdout is read by the caller and whose stderr is appended to a file. */
  synchronized Process launch(List<String> command, Path workDirectory, Path errors)
      throws LocalException {
    ProcessBuilder builder = new ProcessBuilder(command)
        .directory(workDirectory.toFile())
        .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()));
    return launch(builder, Map.of());
  }

  private Process launch(ProcessBuilder builder, Map<String, String> environment)
      throws LocalException {
    if (isClosed) {
      throw new LocalException("The local cluster has already been stopped.");
    }
    builder.environment().keySet().retainAll(INHERITED_VARIABLES);
    builder.environment().putAll(environment);
    try {
      Process process = builder.start();
      running.add(process);
      process.onExit().thenAccept(running::remove);
      return process;
    } catch (IOException e) {
      throw new LocalException("A process cannot be started: " + e.getMessage(), e);
    }
  }

  /** Returns whether launches are rejected. */
  synchronized boolean isClosed() {
    return isClosed;
  }

  /** Makes every later launch fail, and leaves the running processes alone. */
  synchronized void rejectLaunches() {
    isClosed = true;
  }

  @Override
  public void close() {
    rejectLaunches();
    List<Process> last = List.copyOf(running);
    for (Process process : last) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    CompletableFuture.allOf(last.stream().map(Process::onExit).toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
