package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Coverage;
import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A running provisioner whose output goes to a file. */
final class ProvisionerRun {
  private static final long TIMEOUT_SECONDS = 240;

  private final Future<Integer> exitCode;
  private final Runnable stopAction;
  private final Path output;

  private ProvisionerRun(Future<Integer> exitCode, Runnable stopAction, Path output) {
    this.exitCode = exitCode;
    this.stopAction = stopAction;
    this.output = output;
  }

  /** Starts the provisioner in a thread, with the Kafka client of the test class path. */
  static ProvisionerRun inTestJvm(List<String> arguments, Path output) throws IOException {
    return inTestJvm(Provision.class, arguments, output);
  }

  /** Starts a main class that may come from the jar of another release. */
  static ProvisionerRun inTestJvm(Class<?> main, List<String> arguments, Path output)
      throws IOException {
    PrintStream out = new PrintStream(Files.newOutputStream(output), true, StandardCharsets.UTF_8);
    FutureTask<Integer> run = new FutureTask<>(() -> {
      try (out) {
        return (Integer) main.getMethod("run", String[].class, PrintStream.class)
            .invoke(null, arguments.toArray(String[]::new), out);
      }
    });
    Thread thread = new Thread(run, "provisioner");
    thread.setDaemon(true);
    thread.start();
    return new ProvisionerRun(run, thread::interrupt, output);
  }

  /**
   * Starts the provisioner as a separate process, as in a pod. Unlike
   * {@code LocalCluster.startChild}, this method passes the coverage agent on to the process.
   */
  static ProvisionerRun asProcess(KafkaJars jars, List<String> arguments, Path output, Path errors)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx64m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Duser.language=en",
        "-cp",
        jars.classPath().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator))));
    command.addAll(Coverage.jvmOptions());
    command.addAll(List.of(ParentWatch.class.getName(), Provision.class.getName()));
    command.addAll(arguments);
    Process process = new ProcessBuilder(command)
        .redirectOutput(output.toFile())
        .redirectError(errors.toFile())
        .start();
    return new ProvisionerRun(
        process.onExit().thenApply(Process::exitValue), process::destroyForcibly, output);
  }

  /** Waits until the output contains the given text. */
  void awaitLine(String text) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!Files.readString(output).contains(text)) {
      assertTrue(!exitCode.isDone() && System.nanoTime() - end < 0, Files.readString(output));
      Thread.sleep(100);
    }
  }

  /** Waits for the provisioner to exit with the expected code, and returns {@link #lines}. */
  List<String> awaitExit(int expected) throws Exception {
    try {
      assertEquals(
          expected, exitCode.get(TIMEOUT_SECONDS, TimeUnit.SECONDS), Files.readString(output));
    } catch (java.util.concurrent.TimeoutException e) {
      throw new AssertionError("The provisioner still runs:\n" + Files.readString(output), e);
    }
    return lines();
  }

  /** Returns the output so far, without connection retries and the Kafka client's log lines. */
  List<String> lines() throws IOException {
    return Files.readAllLines(output).stream()
        .filter(line -> !line.contains(" ERROR ") && !line.startsWith("waiting for the cluster"))
        .toList();
  }

  boolean hasEnded() {
    return exitCode.isDone();
  }

  /** Stops the provisioner if it is still running. */
  void stop() {
    stopAction.run();
  }
}
