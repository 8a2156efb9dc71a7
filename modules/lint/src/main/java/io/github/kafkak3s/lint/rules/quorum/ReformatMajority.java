package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.FormatCommand.EmptyDiskGuard;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.ConfigFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * KK2117: reports a format policy that allows a majority of the voters to be reformatted at once.
 */
public final class ReformatMajority implements ClusterRule {
  private static final String FORMAT_POLICY_FILE = "format.policy";
  private static final String REFORMAT_LINE_PREFIX = "reformat=";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    List<KafkaNode> controllers = cluster.controllers();
    Map<String, SourceLocation> empty = new LinkedHashMap<>();
    for (KafkaNode node : controllers) {
      Optional<SourceLocation> location = node.formatCommand().guard() != EmptyDiskGuard.NONE
          ? findReformatPolicyLine(node)
          : Optional.empty();
      if (location.isPresent()) {
        empty.put(node.podName(), location.get());
      }
    }
    if (controllers.size() > 1 && empty.size() > controllers.size() / 2) {
      reporter
          .at(
              empty.values().iterator().next(),
              "the disks of %s of the %s controllers may be reformatted at the same time (%s)"
                  .formatted(empty.size(), controllers.size(), String.join(", ", empty.keySet())))
          .consequence(
              "if these disks are empty, those controllers elect a leader with an empty log. The other nodes then delete committed data")
          .help(
              "reformat one controller at a time. Wait until that controller is in sync before you reformat the next");
    }
  }

  /**
   * Returns the source location of the line in {@code format.policy} that allows a Kafka node's
   * disk to be reformatted.
   */
  private static Optional<SourceLocation> findReformatPolicyLine(KafkaNode node) {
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
