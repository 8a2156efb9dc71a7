package io.github.kafkak3s.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process whose time and memory are measured while a caller waits for it. Needs Linux. */
final class MeasuredProcess implements AutoCloseable {
  private static final Pattern PEAK_KIBIBYTES = Pattern.compile("VmHWM:\\s*([0-9]+)");
  private static final int TIMEOUT_SECONDS = 300;

  private final long startNanos = System.nanoTime();
  private final Process process;
  private final Path log;
  private long peakKibibytes;

  MeasuredProcess(
      BareNodeEnvironment machine, List<String> command, Map<String, String> environment)
      throws IOException {
    log = Files.createTempFile(machine.directory(), "output", ".log");
    process = machine.launch(command, machine.directory(), environment, log);
  }

  String output() throws IOException {
    return Files.readString(log);
  }

  double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /** Returns the seconds from the start of the process until the condition holds. */
  double await(Callable<Boolean> condition) throws Exception {
    for (boolean wasAlive = true; !condition.call(); wasAlive = process.isAlive()) {
      assertTrue(wasAlive && seconds() < TIMEOUT_SECONDS, output());
      Thread.sleep(20);
    }
    return seconds();
  }

  double awaitOutput(String text) throws Exception {
    return await(() -> output().contains(text));
  }

  MeasuredProcess awaitSuccess() throws Exception {
    await(() -> {
      sampleMemory();
      return process.waitFor(80, TimeUnit.MILLISECONDS);
    });
    assertEquals(0, process.exitValue(), output());
    return this;
  }

  /** Returns the peak resident memory of the process together with its children. */
  long peakMebibytes() {
    sampleMemory();
    return peakKibibytes / 1024;
  }

  private void sampleMemory() {
    long children = process
        .descendants()
        // Until a new child has started its program, it reports the memory of its parent.
        .filter(child -> !child.info().command().equals(process.info().command()))
        .mapToLong(MeasuredProcess::peakOf)
        .sum();
    peakKibibytes = Math.max(peakKibibytes, peakOf(process.toHandle()) + children);
  }

  private static long peakOf(ProcessHandle process) {
    try {
      Matcher peak =
          PEAK_KIBIBYTES.matcher(Files.readString(Path.of("/proc/" + process.pid() + "/status")));
      return peak.find() ? Long.parseLong(peak.group(1)) : 0;
    } catch (IOException e) {
      return 0; // The process has exited.
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
