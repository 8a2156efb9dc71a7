package io.github.kafkak3s.loopback;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A shell with a stub {@code kubectl} whose {@code exec} runs Kafka's tools locally against the
 * test nodes. A local directory replaces the pod's {@code /opt/kafka/bin}, {@code /etc/kafka-k3s}
 * and {@code /tmp}. No other kubectl command is supported.
 */
public final class LoopbackKubectl {
  private static final Map<String, String> TOOLS = Map.ofEntries(
      Map.entry("kafka-groups", "org.apache.kafka.tools.GroupsCommand"),
      Map.entry("kafka-share-groups", "org.apache.kafka.tools.consumer.group.ShareGroupCommand"),
      Map.entry("kafka-streams-groups", "org.apache.kafka.tools.streams.StreamsGroupCommand"),
      Map.entry("kafka-cluster", "org.apache.kafka.tools.ClusterTool"),
      Map.entry("kafka-configs", "kafka.admin.ConfigCommand"),
      Map.entry(
          "kafka-consumer-groups", "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand"),
      Map.entry("kafka-delete-records", "org.apache.kafka.tools.DeleteRecordsCommand"),
      Map.entry("kafka-get-offsets", "org.apache.kafka.tools.GetOffsetShell"),
      Map.entry("kafka-features", "org.apache.kafka.tools.FeatureCommand"),
      Map.entry("kafka-metadata-quorum", "org.apache.kafka.tools.MetadataQuorumCommand"),
      Map.entry(
          "kafka-reassign-partitions", "org.apache.kafka.tools.reassign.ReassignPartitionsCommand"),
      Map.entry("kafka-leader-election", "org.apache.kafka.tools.LeaderElectionCommand"),
      Map.entry("kafka-topics", "org.apache.kafka.tools.TopicCommand"),
      Map.entry("kafka-transactions", "org.apache.kafka.tools.TransactionsCommand"));

  private static final String STUB_KUBECTL_SCRIPT = """
      #!/bin/sh
      set -eu
      case " $* " in *" exec "*" -c kafka -- "*) ;; *) echo "only exec is known: $*"; exit 64 ;; esac
      while [ "$1" != -- ]; do shift; done
      shift
      # The lab itself may be below /tmp.
      lab=${POD%/*}
      for word in "$@"; do
        shift
        set -- "$@" "$(printf '%s' "$word" | sed -e "s|$lab|@lab@|g" -e "s|/tmp/|$POD/tmp/|g" \\
          -e "s|/etc/kafka-k3s/|$POD/config/|g" -e "s|/opt/kafka/bin/|$POD/bin/|g" \\
          -e "s|@lab@|$lab|g")"
      done
      exec "$@"
      """;

  private static final long TIMEOUT_SECONDS = 180;

  private final BareNodeEnvironment machine;
  private final Path pod;
  private int calls;

  /**
   * Writes the stub {@code kubectl}, and wrapper scripts for the command-line tools of the
   * machine's Kafka release.
   */
  public LoopbackKubectl(BareNodeEnvironment machine) throws IOException {
    this.machine = machine;
    this.pod = Files.createTempDirectory(machine.directory(), "pod-");
    for (String each : List.of("bin", "config", "tmp")) {
      Files.createDirectory(pod.resolve(each));
    }
    writeExecutable("kubectl", STUB_KUBECTL_SCRIPT);
    for (Map.Entry<String, String> tool : TOOLS.entrySet()) {
      List<String> command =
          new ArrayList<>(machine.buildCommandLine("-Xmx128m", tool.getValue(), List.of()));
      // Run the tool without ParentWatch, which halts the JVM when stdin ends, because a tool may
      // read its input file from stdin.
      command.remove(ParentWatch.class.getName());
      String words = command.stream()
          .map(word -> "'" + word.replace("'", "'\\''") + "'")
          .collect(Collectors.joining(" "));
      writeExecutable(tool.getKey() + ".sh", "#!/bin/sh\nexec " + words + " \"$@\"\n");
    }
  }

  /**
   * Skips the test if the command-line tools of the Kafka release are not published as a Maven
   * artifact.
   */
  public static void assumeToolsAvailable(String release) throws IOException {
    assumeTrue(hasTools(release), "the tools of Kafka " + release + " are not published");
  }

  /**
   * Returns whether the command-line tools of the Kafka release are published as a Maven artifact.
   */
  static boolean hasTools(String release) throws IOException {
    return Classpath.of("kafka-" + release).jars().stream()
        .anyMatch(jar -> jar.endsWith("kafka-tools-" + release + ".jar"));
  }

  private void writeExecutable(String name, String text) throws IOException {
    Path file = Files.writeString(pod.resolve("bin").resolve(name), text);
    if (!file.toFile().setExecutable(true)) {
      throw new IOException(file + " cannot be made executable");
    }
  }

  /** Writes a properties file, such as {@code kafka-2}, to the simulated ConfigMap mount. */
  public void mountPropertiesFile(String name, PropertiesLines options) throws IOException {
    Files.write(pod.resolve("config").resolve(name + ".properties"), options.lines());
  }

  /** Runs runbook commands verbatim and returns their output. Fails the test if a command fails. */
  public String run(String commands) throws IOException, InterruptedException {
    BareNode.ProcessResult ended = tryRun(commands);
    if (ended.exitCode() != 0) {
      throw new AssertionError(commands + ended);
    }
    return ended.output();
  }

  /** Runs commands and returns the result, even if they fail. */
  public BareNode.ProcessResult tryRun(String commands) throws IOException, InterruptedException {
    calls++;
    Path output = pod.resolve("call-" + calls + ".log");
    Process shell = machine.launch(
        List.of("/bin/sh", "-euc", commands),
        pod,
        Map.of("PATH", pod.resolve("bin") + ":" + System.getenv("PATH"), "POD", pod.toString()),
        output);
    if (!shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
      throw new AssertionError(commands + "did not end in time\n" + Files.readString(output));
    }
    return new BareNode.ProcessResult(shell.exitValue(), Files.readString(output));
  }
}
