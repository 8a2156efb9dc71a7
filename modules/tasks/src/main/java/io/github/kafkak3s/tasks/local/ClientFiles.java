package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.Windows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes the files that tests use to find and connect to the local brokers. */
final class ClientFiles {
  /** The file with the client settings for the first listener. */
  static final String CLIENT_PROPERTIES_FILE = "client.properties";

  /** The file with the Kafka node ID and process ID of each pod. */
  static final String PODS_PROPERTIES_FILE = "pods.properties";

  private final LocalCluster cluster;
  private final Path directory;
  private String pods = "";

  ClientFiles(LocalCluster cluster, Path directory) {
    this.cluster = cluster;
    this.directory = directory;
  }

  void write() throws LocalException {
    try {
      Path client = directory.resolve(CLIENT_PROPERTIES_FILE);
      for (String listener : cluster.bootstrapServers().keySet()) {
        Path options = cluster.writeClientProperties(listener);
        if (!Files.exists(client)) {
          Files.copy(options, client, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
      writePodList();
    } catch (IOException e) {
      throw new LocalException(
          "Cannot write the client configuration to " + directory + ": " + e, e);
    }
  }

  /** Atomically rewrites the pod list if a process id has changed. */
  void writePodList() throws IOException {
    StringBuilder text = new StringBuilder();
    for (LocalPod pod : cluster.pods()) {
      text.append(pod.name()).append(".id=").append(pod.id()).append('\n');
      pod.pid()
          .ifPresent(pid -> text.append(pod.name()).append(".pid=").append(pid).append('\n'));
    }
    if (!text.toString().equals(pods)) {
      Path whole = directory.resolve(PODS_PROPERTIES_FILE + ".new");
      Files.writeString(whole, text, StandardCharsets.ISO_8859_1);
      try {
        Files.move(
            whole,
            directory.resolve(PODS_PROPERTIES_FILE),
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.ATOMIC_MOVE);
        pods = text.toString();
      } catch (FileSystemException e) {
        // Windows cannot replace the file while a test reads it. The next call tries again.
        if (!Windows.isCurrentSystem()) {
          throw e;
        }
      }
    }
  }

  /**
   * Deletes the pod list, because its process IDs may be reused by unrelated processes once the
   * brokers have stopped.
   */
  void deletePodList() {
    try {
      Files.deleteIfExists(directory.resolve(PODS_PROPERTIES_FILE));
    } catch (IOException e) {
      // A failed deletion is harmless, because the next run overwrites the file.
    }
  }
}
