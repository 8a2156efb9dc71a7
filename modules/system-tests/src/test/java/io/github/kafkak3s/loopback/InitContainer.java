package io.github.kafkak3s.loopback;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs a pod's init container locally: the bundle's format script, with Kafka's real tools and
 * local paths.
 */
public final class InitContainer {
  private static final long TIMEOUT_SECONDS = 300;

  private final Path directory;
  private final Path log;
  private final Process process;

  /**
   * Starts the script.
   *
   * @param directory a working directory that only this run uses
   * @param configMap the pod's ConfigMap
   * @param options the pod's server properties, adapted to run locally
   * @param disks the local directory that replaces {@code /var/lib/kafka}
   */
  InitContainer(
      BareNodeEnvironment machine,
      Path directory,
      YamlNode configMap,
      String pod,
      PropertiesLines options,
      Path disks)
      throws IOException {
    this.directory = Files.createDirectories(directory);
    this.log = directory.resolve("log");
    Files.write(directory.resolve(pod + ".properties"), options.lines());
    writeFile("format.policy", configMap.textAt("data", "format.policy"));
    List<String> run = machine.buildCommandLine("-Xmx64m", "", List.of());
    writeToolScript("kafka-run-class.sh", run.subList(0, run.size() - 1));
    writeToolScript(
        "kafka-storage.sh",
        machine.buildCommandLine("-Xmx96m", "kafka.tools.StorageTool", List.of()));
    writeToolScript(
        "kafka-topics.sh",
        machine.buildCommandLine("-Xmx96m", "org.apache.kafka.tools.TopicCommand", List.of()));
    Path script = writeFile(
        "format.sh",
        configMap
            .textAt("data", "format.sh")
            .replace("/etc/kafka-k3s", directory.toString())
            .replace("/opt/kafka/bin", directory.toString())
            .replace(
                "/dev/termination-log", directory.resolve("termination-log").toString())
            .replace("/var/lib/kafka", disks.toString()));
    this.process = machine.launch(
        // The Kafka tools exit when their stdin closes, and background jobs of a shell get no
        // stdin. The script's stdin is therefore passed to the tools as file descriptor 3.
        List.of("sh", "-c", "exec sh \"$0\" 3<&0", script.toString()),
        directory,
        Map.of("POD_NAME", pod, "PATH", "/usr/bin:/bin"),
        log);
  }

  private void writeToolScript(String name, List<String> command) throws IOException {
    String words = command.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    Path tool = writeFile(name, "#!/bin/sh\nexec " + words + " \"$@\" <&3\n");
    assertTrue(tool.toFile().setExecutable(true));
  }

  private Path writeFile(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  /** Returns the script's output so far, without Kafka's log lines. */
  public String log() throws IOException {
    return Files.readString(log).replaceAll("(?m)^(\\[|SLF4J).*\n", "");
  }

  public boolean isRunning() {
    return process.isAlive();
  }

  /** Waits until the last output line matches a pattern. */
  public void awaitLastLine(String pattern) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!log().lines().reduce("", (before, last) -> last).matches(".*" + pattern + ".*")) {
      if (!isRunning() || System.nanoTime() > end) {
        throw new IllegalStateException("no output matched " + pattern + ":\n" + log());
      }
      Thread.sleep(100);
    }
  }

  public BareNode.ProcessResult awaitExit() throws IOException, InterruptedException {
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException("the script is still running:\n" + log());
    }
    return new BareNode.ProcessResult(process.exitValue(), log());
  }

  /** Kills the script and its child processes. */
  public void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    process.onExit().orTimeout(30, TimeUnit.SECONDS).join();
  }
}
