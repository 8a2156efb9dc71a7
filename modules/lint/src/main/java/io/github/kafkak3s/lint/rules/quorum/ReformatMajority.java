package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.FormatCommand.EmptyDiskGuard;
import io.github.kafkak3s.manifests.nodes.FormatPolicy;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * KK2117: reports a format policy that allows a majority of the voters to be reformatted at once.
 */
public final class ReformatMajority implements ClusterRule {

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    List<KafkaNode> controllers = cluster.controllers();
    Map<String, SourceLocation> empty = new LinkedHashMap<>();
    for (KafkaNode node : controllers) {
      Optional<SourceLocation> location = node.formatCommand().guard() != EmptyDiskGuard.NONE
          ? FormatPolicy.findReformatLine(node)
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
}
