package io.github.kafkak3s.compiler.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.brokers.local.FreePorts;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs the MirrorMaker Deployment from docs/migrating.md as local processes. Only absolute paths
 * and the JMX port are changed, and small stub scripts replace the scripts in
 * {@code /opt/kafka/bin}.
 */
final class MirrorPod {
  private static final Map<String, String> TOOL_CLASSES_BY_SCRIPT = Map.of(
      "connect-mirror-maker.sh", "org.apache.kafka.connect.mirror.MirrorMaker",
      "kafka-jmx.sh", "org.apache.kafka.tools.JmxTool",
      "kafka-transactions.sh", "org.apache.kafka.tools.TransactionsCommand",
      "kafka-consumer-groups.sh", "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand");

  private final BareNodeEnvironment machine;
  private final ManifestSet manifests;
  private final Workload deployment;
  private final Container container;
  private final Path root;
  private final int jmxPort;
  private Process process;
  private Path log;

  MirrorPod(BareNodeEnvironment machine, String manifest) throws IOException {
    this.machine = machine;
    this.manifests = ManifestReader.parse("", Map.of("mirror.yaml", manifest), new Findings());
    this.deployment = manifests.workloads().get(0);
    this.container = deployment.containers().get(0);
    this.root = machine.directory().resolve("mirror");
    this.jmxPort = FreePorts.reserve();
    Files.createDirectories(root.resolve("tmp"));
    writeToolStubs();
  }

  private void writeToolStubs() throws IOException {
    List<Path> jars = new ArrayList<>(Classpath.of("companions").jars());
    jars.add(Classpath.locationOf(ParentWatch.class));
    String mirrorPath =
        jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    for (Map.Entry<String, String> tool : TOOL_CLASSES_BY_SCRIPT.entrySet()) {
      List<String> java =
          new ArrayList<>(machine.buildCommandLine("-Xmx256m", tool.getValue(), List.of()));
      if (tool.getKey().startsWith("connect")) {
        // Add MirrorMaker's class path as a second -cp option; the JVM uses the last one.
        java.addAll(java.indexOf(ParentWatch.class.getName()), List.of("-cp", mirrorPath));
      }
      java.replaceAll(word -> "'" + word + "'");
      java.add(1, "$KAFKA_JMX_OPTS");
      String script = "#!/bin/sh\nexec " + String.join(" ", java) + " \"$@\"\n";
      assertTrue(writeContainerFile("/opt/kafka/bin/" + tool.getKey(), script)
          .toFile()
          .setExecutable(true));
    }
  }

  /**
   * Writes the files of the mounted volumes and starts the container.
   *
   * @param secrets the client config file to use for each Secret, by Secret name
   */
  void start(Map<String, Path> secrets) throws IOException {
    for (Container.Mount mount : container.mounts()) {
      var volume = deployment.volume(mount.volume()).orElseThrow();
      if (volume.at("secret") != null) {
        Path config = secrets.get(volume.textAt("secret", "secretName"));
        writeContainerFile(mount.path() + "/client.properties", Files.readString(config));
      } else {
        K8sObject map =
            manifests.find("ConfigMap", "", volume.textAt("configMap", "name")).orElseThrow();
        for (Map.Entry<String, String> file :
            K8sObject.toStringMap(map.node().at("data")).entrySet()) {
          writeContainerFile(
              mount.path() + "/" + file.getKey(), toLocalPathsAndPort(file.getValue()));
        }
      }
    }
    log = Files.createTempFile(root, "mirror", ".log");
    process = launch(container.node().textsAt("command"), log);
  }

  void stop() throws InterruptedException {
    process.destroy();
    assertTrue(process.waitFor(2, TimeUnit.MINUTES));
  }

  boolean isRunning() {
    return process.isAlive();
  }

  boolean isReady() throws IOException, InterruptedException {
    List<String> probe = container.node().textsAt("readinessProbe", "exec", "command");
    return launch(probe, root.resolve("probe.log")).waitFor() == 0;
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  /** Runs a command in the container and returns its output. */
  String exec(List<String> command) throws IOException, InterruptedException {
    Path output = Files.createTempFile(root, "exec", ".log");
    assertTrue(launch(command, output).waitFor(3, TimeUnit.MINUTES), command::toString);
    return Files.readString(output);
  }

  private Process launch(List<String> command, Path output) throws IOException {
    return machine.launch(
        command.stream().map(this::toLocalPathsAndPort).toList(), root, Map.of(), output);
  }

  private String toLocalPathsAndPort(String text) {
    return text.replaceAll("/(etc/mirror|tmp/mirror|opt/kafka)", root + "/$1")
        .replaceAll("(?<=[:=])9999\\b", Integer.toString(jmxPort));
  }

  private Path writeContainerFile(String path, String text) throws IOException {
    Path file = Path.of(root + path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
