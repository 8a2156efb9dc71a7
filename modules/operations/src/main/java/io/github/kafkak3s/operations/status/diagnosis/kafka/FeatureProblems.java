package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.FeatureUpgrade;
import io.github.kafkak3s.core.kafka.MetadataVersions;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.Map;
import java.util.Optional;

/** Reports the features that an upgrade of Kafka has left off. */
public record FeatureProblems(StatusContext context) {
  public Optional<Problem> diagnoseUnfinishedUpgrade() {
    Map<String, Integer> levels = context.kafka().featureLevels();
    if (levels.isEmpty() || !context.kafkaPods().stream().allMatch(PodState::isReady)) {
      return Optional.empty();
    }
    return context.committed().nodes().stream()
        .filter(KafkaNode::isReleaseKnown)
        .map(node -> node.release().minorVersion())
        .min(MetadataVersions::compare)
        .map(release -> new FeatureUpgrade(levels, release))
        .filter(upgrade -> !upgrade.describeFeatures().isEmpty())
        .map(upgrade -> Problem.info("These features of Kafka %s are off: %s"
                .formatted(upgrade.target(), Texts.joinWithAnd(upgrade.describeFeatures())))
            .withHelp(
                "enabling them cannot be undone, so first make sure that every pod runs Kafka "
                    + upgrade.target() + " without problems (docs/kafka-upgrades.md)",
                upgradeStep(upgrade))
            .withTraits(Trait.NOTICE));
  }

  private String upgradeStep(FeatureUpgrade upgrade) {
    if (context.committed().provisioners().isEmpty()) {
      return "run " + new PodCommands(context).tool("kafka-features", "", upgrade.toolArguments());
    }
    return new Advice(context).edit("set spec.metadataVersion to \"" + upgrade.target() + "\"");
  }
}
