package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code new-disk} in a broker's first log directory. {@code format.sh} creates it before
 * it formats any disk of a broker, and the broker does not start while it exists. An administrator
 * may delete it, so its absence proves nothing. Its name is a stored format.
 */
final class NewDiskMarker {
  private final Path file;

  NewDiskMarker(NodeProperties node) {
    this.file = node.logDirectories().get(0).resolve("new-disk");
  }

  boolean blocksStart() {
    return Files.exists(file);
  }

  void allowStart() throws IOException {
    SyncedFiles.deleteIfExists(file);
  }
}
