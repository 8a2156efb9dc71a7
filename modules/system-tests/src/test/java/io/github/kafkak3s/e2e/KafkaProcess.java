package io.github.kafkak3s.e2e;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A running Kafka node, which a test reaches through the process table of a lab node, without the
 * API server.
 *
 * @param process the directory of the process in the node's /proc, as the host sees it
 */
record KafkaProcess(Lab lab, int node, Path process, Properties config) {
  private static final Pattern CONFIG_FILE =
      Pattern.compile("^[^\0]*java\0.*\0kafka\\.Kafka\0/([^\0]+)");

  static List<KafkaProcess> findOn(Lab lab, int node) {
    List<KafkaProcess> found = new ArrayList<>();
    for (Path process : lab.processesOf(node)) {
      try {
        Matcher file = CONFIG_FILE.matcher(Files.readString(process.resolve("cmdline")));
        if (file.find()) {
          Properties config = new Properties();
          config.load(
              new StringReader(Files.readString(process.resolve("root").resolve(file.group(1)))));
          found.add(new KafkaProcess(lab, node, process, config));
        }
      } catch (IOException e) {
        // The process has exited.
      }
    }
    return found;
  }

  int id() {
    return Integer.parseInt(config.getProperty("node.id"));
  }

  boolean hasRole(String role) {
    return roles().contains(role);
  }

  String roles() {
    return config.getProperty("process.roles");
  }

  /**
   * Returns the directory of a replica, as the host sees it. That of a missing replica does not
   * exist.
   */
  Path replicaDirectory(String partition) {
    List<Path> candidates = Stream.of(config.getProperty("log.dirs").split(","))
        .map(logDirectory -> Path.of(process + "/root" + logDirectory, partition))
        .toList();
    return candidates.stream().filter(Files::exists).findFirst().orElse(candidates.get(0));
  }

  boolean isRunning() {
    return Files.exists(process);
  }

  /** Converts a path in the container from the host's view to the node's view. */
  String pathOnNode(Path file) {
    return "/proc/" + process.getParent().relativize(file);
  }

  /**
   * Returns whether the agent has reported since a time that the node is in sync. Without the
   * agent, returns whether the readiness probe has found this process in sync.
   */
  boolean isInSyncSince(long time) {
    Path report = process.resolve("root/tmp/readiness");
    try {
      if (!Files.exists(report)) {
        String startTime = Files.readString(process.resolve("stat")).split(" ", -1)[21];
        String marker = hasRole("broker") ? "in-sync." : "latest-time.";
        // Defaults version 15 has the second file.
        return Files.exists(process.resolve("root/dev/shm/" + marker + startTime))
            || Files.readString(report.resolveSibling("in-sync")).strip().equals(startTime);
      }
      return Files.getLastModifiedTime(report).toMillis() > time
          && Files.readString(report).strip().equals("in sync");
    } catch (IOException e) {
      return false;
    }
  }

  /** Runs a Bash command line in the container, and returns its output. */
  String exec(String line) {
    return lab.runInContainer(node, process.getFileName().toString(), line);
  }

  /** Runs a tool such as {@code kafka-topics --list} against this broker, as a superuser. */
  String runTool(String toolAndArguments) {
    String listener = config.getProperty("inter.broker.listener.name");
    String server = config
        .getProperty("advertised.listeners")
        .replaceFirst(".*" + listener + "://([^,]+).*", "$1");
    String port = server.substring(server.lastIndexOf(':') + 1);
    String credentials =
        listener.equals("REPLICATION") ? "" : " --command-config /etc/kafka-k3s/client.properties";
    return exec(": </dev/tcp/127.0.0.1/" + port + " && KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/"
        + toolAndArguments.replaceFirst(
            " ", ".sh --bootstrap-server " + server + credentials + " "));
  }

  void signal(String signal) {
    lab.runOnNode(node, "kill -" + signal + " " + process.getFileName());
  }
}
