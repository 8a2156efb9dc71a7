package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;

/**
 * The voters that a hand-written dynamic quorum is expected to have once all controllers run.
 *
 * @param bootstrapServers the property that makes the quorum dynamic
 * @param areInitial whether the voters are needed for the first start, as opposed to joining later
 */
public record DynamicVoters(NodeProperty bootstrapServers, int count, boolean areInitial) {

  /** Returns the voters if a controller belongs to a dynamic quorum. */
  public static Optional<DynamicVoters> of(KafkaNode node, ManifestModel bundle) {
    KafkaNodeConfig config = node.declaredConfig();
    if (!node.isController() || config.findExplicit("controller.quorum.voters").isPresent()) {
      return Optional.empty();
    }
    return config
        .findExplicit("controller.quorum.bootstrap.servers")
        .flatMap(servers ->
            bundle.clusterOf(node).map(cluster -> count(servers, cluster.controllers(), bundle)));
  }

  private static DynamicVoters count(
      NodeProperty servers, List<KafkaNode> controllers, ManifestModel bundle) {
    long standalone =
        controllers.stream().filter(DynamicQuorumFormat::isStandalone).count();
    long observers = controllers.stream()
        .filter(each -> DynamicQuorumFormat.staysObserver(bundle, each))
        .count();
    // Each further standalone controller forms a quorum of its own.
    long voters = controllers.size() - observers - Math.max(0, standalone - 1);
    boolean areInitial =
        standalone == 0 && controllers.stream().allMatch(DynamicQuorumFormat::namesInitialVoters);
    return new DynamicVoters(servers, (int) voters, areInitial);
  }
}
