package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.start.ConfigFile;
import java.util.Optional;

/** Reads the file that tells a generated pod whether it may format an empty disk. */
public final class FormatPolicy {
  private static final String FORMAT_POLICY_FILE = "format.policy";
  private static final String REFORMAT_LINE_PREFIX = "reformat=";

  private FormatPolicy() {}

  /**
   * Returns the source location of the line in {@code format.policy} that allows a Kafka node's
   * disk to be reformatted.
   */
  public static Optional<SourceLocation> findReformatLine(KafkaNode node) {
    for (ConfigFile file : node.files()) {
      if (file.key().equals(FORMAT_POLICY_FILE)) {
        String[] lines = file.text().text().renderWithPlaceholder("").split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
          if (lines[i].equals(REFORMAT_LINE_PREFIX + node.podName())) {
            return Optional.of(file.text().locationOfLine(i + 1));
          }
        }
      }
    }
    return Optional.empty();
  }
}
