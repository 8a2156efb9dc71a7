package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;

/**
 * Lets controllers join a running cluster (KIP-853). Each step looks at what the cluster has first,
 * so it can be interrupted and repeated.
 */
final class QuorumGrowth {
  private static final String FEATURE = "kraft.version";
  private static final short DYNAMIC = 1;

  private final List<Item> controllers;
  private final PrintStream out;

  /**
   * Makes the steps.
   *
   * @param controllers lines {@code controller 1}; the address follows where the release does not
   *     let a controller join by itself
   */
  QuorumGrowth(List<Item> controllers, PrintStream out) {
    this.controllers = controllers;
    this.out = out;
  }

  /** Does what can be done now, and returns what it waits for; empty if every controller votes. */
  String next(Admin admin) throws ExecutionException, InterruptedException {
    if (controllers.isEmpty()) {
      return "";
    }
    FinalizedVersionRange level =
        admin.describeFeatures().featureMetadata().get().finalizedFeatures().get(FEATURE);
    if (level == null || level.maxVersionLevel() < DYNAMIC) {
      FeatureUpdate update = new FeatureUpdate(DYNAMIC, UpgradeType.UPGRADE);
      admin
          .updateFeatures(Map.of(FEATURE, update), new UpdateFeaturesOptions())
          .all()
          .get();
      out.println("features: " + FEATURE + "=" + DYNAMIC + " (was 0)");
    }
    QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
    Set<Integer> voters = new HashSet<>();
    quorum.voters().forEach(voter -> voters.add(voter.replicaId()));
    Set<String> missing = new TreeSet<>();
    for (Item controller : controllers) {
      int id = Integer.parseInt(controller.name());
      if (!voters.contains(id)) {
        missing.add(controller.name());
        String addresses = controller.word(2, "");
        for (ReplicaState observer : quorum.observers()) {
          if (observer.replicaId() == id && !addresses.isEmpty()) {
            admin
                .addRaftVoter(id, observer.replicaDirectoryId(), endpoints(addresses))
                .all()
                .get();
            out.println("controller " + id + " votes in the quorum");
          }
        }
      }
    }
    return missing.isEmpty()
        ? ""
        : "waiting for controllers to join the quorum: " + String.join(", ", missing);
  }

  /** Reads {@code CONTROLLER://kafka-1.kafka:9093,…}. */
  private static Set<RaftVoterEndpoint> endpoints(String addresses) {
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
