package io.github.kafkak3s.provision.quorum;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;

/**
 * Adds controllers to the quorum of a running cluster (KIP-853). Each step reads the cluster state
 * first, so it can safely be interrupted and repeated.
 */
public final class QuorumScaleUp {
  private static final String KRAFT_VERSION_FEATURE = "kraft.version";
  private static final short DYNAMIC_QUORUM_LEVEL = 1;

  private final List<Item> controllers;
  private final Log log;

  /**
   * Creates an instance for the declared controllers.
   *
   * @param controllers lines such as {@code controller 1}, followed by the controller's endpoints
   *     if the Kafka release cannot add controllers automatically
   */
  public QuorumScaleUp(List<Item> controllers, Log log) {
    this.controllers = controllers;
    this.log = log;
  }

  /** Adds the controllers that can join now, and reports those that are not voters yet. */
  public void advance(Admin admin, ChangeSet changes)
      throws ExecutionException, InterruptedException {
    if (controllers.isEmpty()) {
      return;
    }
    Set<Integer> missing = addVoters(admin);
    if (!missing.isEmpty()) {
      changes.report(
          Subject.QUORUM,
          Code.AWAITING_CONTROLLERS,
          "waiting for controllers to join the quorum: "
              + missing.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }
  }

  /**
   * Promotes the controllers that are observers to voters, and returns the ids of all declared
   * controllers that were not voters yet.
   */
  private Set<Integer> addVoters(Admin admin) throws ExecutionException, InterruptedException {
    FinalizedVersionRange level = admin
        .describeFeatures()
        .featureMetadata()
        .get()
        .finalizedFeatures()
        .get(KRAFT_VERSION_FEATURE);
    if (level == null || level.maxVersionLevel() < DYNAMIC_QUORUM_LEVEL) {
      FeatureUpdate update = new FeatureUpdate(DYNAMIC_QUORUM_LEVEL, UpgradeType.UPGRADE);
      admin
          .updateFeatures(Map.of(KRAFT_VERSION_FEATURE, update), new UpdateFeaturesOptions())
          .all()
          .get();
      log.printLine("features: " + KRAFT_VERSION_FEATURE + "=" + DYNAMIC_QUORUM_LEVEL + " (was 0)");
    }
    QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
    Set<Integer> voters = new HashSet<>();
    quorum.voters().forEach(voter -> voters.add(voter.replicaId()));
    Set<Integer> missing = new TreeSet<>();
    for (Item controller : controllers) {
      int id = Integer.parseInt(controller.name());
      if (!voters.contains(id)) {
        missing.add(id);
        String addresses = controller.token(2, "");
        for (ReplicaState observer : quorum.observers()) {
          if (observer.replicaId() == id && !addresses.isEmpty()) {
            admin
                .addRaftVoter(id, observer.replicaDirectoryId(), parseEndpoints(addresses))
                .all()
                .get();
            log.printLine("controller " + id + " votes in the quorum");
          }
        }
      }
    }
    return missing;
  }

  /** Parses a comma-separated list of endpoints such as {@code CONTROLLER://kafka-1.kafka:9093}. */
  private static Set<RaftVoterEndpoint> parseEndpoints(String addresses) {
    Set<RaftVoterEndpoint> endpoints = new HashSet<>();
    for (String address : addresses.split(",")) {
      int host = address.indexOf("://") + 3;
      int port = address.lastIndexOf(':') + 1;
      endpoints.add(new RaftVoterEndpoint(
          address.substring(0, host - 3),
          address.substring(host, port - 1),
          Integer.parseInt(address.substring(port))));
    }
    return endpoints;
  }
}
