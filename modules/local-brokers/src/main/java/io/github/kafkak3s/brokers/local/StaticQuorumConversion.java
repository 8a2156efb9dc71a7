package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.nodes.DynamicQuorum;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.Voters;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Converts a scaled-up dynamic quorum to a static quorum. In the bundle, new controllers join an
 * existing quorum, but local runs start with empty disks and have no quorum to join.
 */
final class StaticQuorumConversion {
  private static final String OVERRIDE_REASON = "all disks are new, so there is no quorum to join";

  private StaticQuorumConversion() {}

  /** Makes every controller a voter from the start. */
  static void apply(List<ServerPropertiesBuilder> pods) throws LocalException {
    List<KafkaNode> nodes = pods.stream().map(ServerPropertiesBuilder::node).toList();
    Optional<Voters> voters = DynamicQuorum.voters(nodes);
    if (voters.isPresent()) {
      String list =
          voters.get().voters().stream().map(Voter::toString).collect(Collectors.joining(","));
      for (ServerPropertiesBuilder pod : pods) {
        pod.override("controller.quorum.voters", list, OVERRIDE_REASON);
        removeDynamicQuorumSettings(pod, OVERRIDE_REASON);
      }
    }
  }

  static void removeDynamicQuorumSettings(ServerPropertiesBuilder pod, String reason)
      throws LocalException {
    if (pod.bundleValue("controller.quorum.bootstrap.servers").isPresent()) {
      pod.override("controller.quorum.bootstrap.servers", "", reason);
    }
    if (pod.bundleValue("controller.quorum.auto.join.enable")
        .filter("true"::equals)
        .isPresent()) {
      pod.override("controller.quorum.auto.join.enable", "false", reason);
    }
  }
}
