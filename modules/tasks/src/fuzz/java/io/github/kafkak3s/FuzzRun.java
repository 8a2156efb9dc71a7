package io.github.kafkak3s;

import java.io.IOException;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Runs fuzz inputs, prints progress, and saves a failing input as raw bytes and as the files
 * generated from them.
 *
 * <p>Aborts fuzzing if a single input exceeds the timeout. The timeout is measured in CPU time, so
 * machine load does not affect it. It restarts whenever a class is loaded, because the fuzzer
 * instruments each class on load.
 */
public final class FuzzRun {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final int PROGRESS_INTERVAL = 10_000;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
  private final Thread worker = Thread.currentThread();
  private final long began = System.nanoTime();
  private final String name;
  private final Duration timeout;
  private final FuzzTarget trial;
  private final InputWriter files;
  private long inputs;
  private long cpuNanos;
  private volatile byte[] currentInput = new byte[0];

  /** The code under test. */
  @FunctionalInterface
  public interface FuzzTarget {
    void accept(byte[] input) throws IOException;
  }

  /** Converts a fuzz input to human-readable files. */
  @FunctionalInterface
  public interface InputWriter {
    void write(byte[] input, Path directory) throws IOException;
  }

  /**
   * Starts a watchdog for the calling thread, with the default timeout.
   *
   * @param name the name of the fuzz target; failing inputs are saved in
   *     {@code target/fuzz/<name>-failed}
   */
  public FuzzRun(String name, FuzzTarget target, InputWriter inputWriter) {
    this(name, DEFAULT_TIMEOUT, target, inputWriter);
  }

  /** Starts a watchdog for the calling thread, with a custom CPU time limit per input. */
  public FuzzRun(String name, Duration timeout, FuzzTarget target, InputWriter inputWriter) {
    this.name = name;
    this.timeout = timeout;
    this.trial = target;
    this.files = inputWriter;
    Thread watch = new Thread(this::runWatchdog, "cpu-limit");
    watch.setDaemon(true);
    watch.start();
  }

  /** Runs one input. If it throws, saves the input and rethrows. */
  public void runInput(byte[] input) throws IOException {
    currentInput = input;
    long before = threads.getCurrentThreadCpuTime();
    try {
      trial.accept(input);
    } catch (Throwable e) {
      saveFailingInput(input);
      throw e;
    }
    cpuNanos += threads.getCurrentThreadCpuTime() - before;
    inputs++;
    if (inputs % PROGRESS_INTERVAL == 0) {
      printProgress();
    }
  }

  /** Prints the final input count and timings. */
  public void printSummary() {
    printProgress();
  }

  private void printProgress() {
    long seconds = Math.max(1, Duration.ofNanos(System.nanoTime() - began).toSeconds());
    System.err.println(name + ": " + inputs + " inputs in " + seconds + " s, "
        + inputs / seconds + " a second, "
        + Duration.ofNanos(threads.getThreadCpuTime(worker.getId())).toSeconds()
        + " s of CPU time, " + Duration.ofNanos(cpuNanos).toSeconds()
        + " s of it in the code under test; maximum heap "
        + (Runtime.getRuntime().maxMemory() >> 20) + " MiB");
  }

  private void saveFailingInput(byte[] input) throws IOException {
    Path directory = Path.of("target", "fuzz", name + "-failed");
    Files.createDirectories(directory);
    Files.write(directory.resolve("input"), input);
    System.err.println(name + ": input " + (inputs + 1) + " failed and is in " + directory);
    files.write(input, directory.resolve("files"));
  }

  private void runWatchdog() {
    try {
      byte[] seen = currentInput;
      long loaded = 0;
      long start = 0;
      while (worker.isAlive()) {
        Thread.sleep(POLL_INTERVAL.toMillis());
        long spent = threads.getThreadCpuTime(worker.getId());
        if (seen != currentInput || loaded != classes.getTotalLoadedClassCount()) {
          seen = currentInput;
          loaded = classes.getTotalLoadedClassCount();
          start = spent;
        } else if (spent - start > timeout.toNanos()) {
          System.err.println(name + ": one input takes more than " + timeout.toSeconds() + " s");
          for (StackTraceElement frame : worker.getStackTrace()) {
            System.err.println("  at " + frame);
          }
          saveFailingInput(seen);
          Runtime.getRuntime().halt(1);
        }
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
