package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The log files of a namespace's containers on the lab's nodes. They can be read while a node is
 * off.
 */
record ContainerLogs(Lab lab, String namespace) {
  /** The log of one start of a container. */
  record LogFile(int node, String pod, String container, Path path) {}

  /** Returns the log files of the containers whose names match a glob. */
  List<LogFile> files(List<Integer> nodes, String containers) {
    List<LogFile> files = new ArrayList<>();
    for (int node : nodes) {
      for (Path pod : Lab.list(lab.podLogsOf(node), namespace + "_*")) {
        String podName = pod.getFileName().toString().split("_", -1)[1];
        for (Path container : Lab.list(pod, containers)) {
          Lab.list(container, "*.log")
              .forEach(file ->
                  files.add(new LogFile(node, podName, container.getFileName().toString(), file)));
        }
      }
    }
    return files;
  }

  /** Returns the lines that the Kafka pods on some nodes have logged since a time. */
  String kafkaLinesSince(List<Integer> nodes, long time) {
    return files(nodes, "{kafka,format}").stream()
        .flatMap(file -> read(file).lines())
        .filter(line -> OffsetDateTime.parse(line.substring(0, line.indexOf(' ')))
                .toInstant()
                .toEpochMilli()
            >= time)
        .collect(Collectors.joining("\n"));
  }

  void copyTo(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (LogFile file : files(Lab.ALL_NODES, "*")) {
      Files.writeString(
          directory.resolve(
              file.pod() + "." + file.container() + "." + file.path().getFileName()),
          read(file));
    }
  }

  /** Returns the complete lines of a file, or nothing if the kubelet has deleted it. */
  private static String read(LogFile file) {
    try {
      String text = new String(Files.readAllBytes(file.path()), UTF_8);
      return text.substring(0, text.lastIndexOf('\n') + 1);
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
