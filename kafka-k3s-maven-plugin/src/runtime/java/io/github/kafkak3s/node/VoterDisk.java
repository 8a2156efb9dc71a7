package io.github.kafkak3s.node;

import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The new disk of a voter whose quorum knows it by its disk, as one that has grown: it gets the
 * identity of the lost one. {@code kafka-storage} takes the list of voters only where the options
 * have none.
 */
final class VoterDisk {
  private static final String TOOL = "kafka.tools.StorageTool";

  private VoterDisk() {}

  /**
   * Formats it.
   *
   * @param voters as {@code --initial-controllers} takes them
   */
  static void format(ControllerFile file, String clusterId, String voters) throws IOException {
    Path options = Files.createTempFile("voter", ".properties");
    try (Writer writer = Files.newBufferedWriter(options)) {
      file.withoutVoters().store(writer, null);
    }
    String[] words = {
      "format",
      "--ignore-formatted",
      "--cluster-id=" + clusterId,
      "--initial-controllers",
      voters,
      "--config",
      options.toString()
    };
    try {
      Object exit = Class.forName(TOOL)
          .getMethod("execute", String[].class, PrintStream.class)
          .invoke(null, words, System.out);
      if (!exit.equals(0)) {
        throw new IOException("kafka-storage format failed with exit code " + exit);
      }
    } catch (InvocationTargetException e) {
      throw new IOException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IOException(e);
    }
  }
}
