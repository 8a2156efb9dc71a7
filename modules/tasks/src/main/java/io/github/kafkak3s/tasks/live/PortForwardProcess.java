package io.github.kafkak3s.tasks.live;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.secrets.PortForwardClientConfig;
import io.github.kafkak3s.forward.Forward;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs the {@link Forward} proxy as a child process. */
public final class PortForwardProcess implements AutoCloseable {
  private final Process process;
  private final Consumer<String> output;
  private final CompletableFuture<Boolean> isReady = new CompletableFuture<>();

  private PortForwardProcess(Process process, Consumer<String> output) {
    this.process = process;
    this.output = output;
  }

  /**
   * Starts the proxy process.
   *
   * @param classPath the Kafka client jars and this plugin's classes
   * @param tls the file with the TLS settings for connecting to the brokers
   * @param port the local port of the first broker
   * @param kubectl the kubectl command, with the options that select the namespace
   * @param output receives a log message whenever a broker becomes reachable or unreachable
   */
  public static PortForwardProcess start(
      List<Path> classPath,
      Path tls,
      int port,
      Cluster cluster,
      List<String> kubectl,
      Consumer<String> output)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx128m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
        Forward.class.getName(),
        tls.toString(),
        Integer.toString(port)));
    int target = PortForwardClientConfig.clientListenerOf(cluster).port();
    for (ClusterNode broker : cluster.brokers()) {
      command.add(String.join(",", broker.id() + "", broker.podName(), broker.host(), target + ""));
    }
    command.add("--");
    command.addAll(kubectl);
    PortForwardProcess ports = new PortForwardProcess(
        new ProcessBuilder(command).redirectErrorStream(true).start(), output);
    Thread thread = new Thread(ports::readProcessOutput, "forward");
    thread.setDaemon(true);
    thread.start();
    return ports;
  }

  private void readProcessOutput() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.equals(Forward.READY)) {
          isReady.complete(true);
        } else {
          output.accept(line);
        }
      }
    } catch (IOException e) {
      output.accept(e.toString());
    }
    isReady.complete(false);
  }

  /** Waits for the first connection attempts. Returns whether any broker is reachable. */
  public boolean awaitFirstConnection() {
    return isReady.join();
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** Stops the proxy and its child processes by closing its standard input. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      process.onExit().join();
    } catch (IOException e) {
      process.destroy();
    }
  }
}
