package io.github.kafkak3s.node.format;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.internals.StorageTool;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Formats the new disk of a voter in a dynamic quorum, with the directory id of the lost disk. It
 * calls {@code kafka-storage} with a copy of the config that has no static voter list, because the
 * tool rejects {@code --initial-controllers} otherwise.
 */
final class VoterDiskFormatter {
  private VoterDiskFormatter() {}

  static void format(NodeProperties file, VoterIdentity identity) throws IOException {
    Path options = Files.createTempFile("voter", ".properties");
    try (Writer writer = Files.newBufferedWriter(options)) {
      file.propertiesWithoutStaticVoters().store(writer, null);
    }
    int exitCode = StorageTool.execute(
        "format",
        "--ignore-formatted",
        "--cluster-id=" + identity.clusterId(),
        "--initial-controllers",
        identity.voters(),
        "--config",
        options.toString());
    if (exitCode != 0) {
      throw new IOException("kafka-storage format failed with exit code " + exitCode);
    }
  }
}
