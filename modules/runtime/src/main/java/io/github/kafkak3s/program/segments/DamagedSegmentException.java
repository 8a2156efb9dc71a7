package io.github.kafkak3s.program.segments;

import java.io.IOException;
import java.nio.file.Path;

/** A segment file has an invalid record batch. */
public final class DamagedSegmentException extends IOException {

  private static final long serialVersionUID = 1L;

  DamagedSegmentException(Path file, String problem, long offset) {
    super("Segment " + file.getFileName() + " of partition " + file.getParent().getFileName() + " "
        + problem + " near offset " + offset + ".");
  }
}
