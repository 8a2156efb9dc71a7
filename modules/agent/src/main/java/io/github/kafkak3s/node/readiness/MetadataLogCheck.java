package io.github.kafkak3s.node.readiness;

import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.format.RunningQuorum;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;

/**
 * Checks whether this Kafka node has caught up with the metadata log, according to the active
 * controller. The connection to that controller stays open, so a DNS outage does not affect the
 * check. Not thread-safe.
 */
public final class MetadataLogCheck {
  /** How long ago a node may last have been caught up. A healthy node fetches every 500 ms. */
  private static final long MAX_LAG_MILLIS = 10_000;

  private final NodeProperties node;
  private final Map<String, NodeConnection> controllers = new LinkedHashMap<>();
  private NodeConnection leader;
  private boolean wasCaughtUp;
  private Map<Integer, Boolean> isCaughtUpByVoter = Map.of();

  public MetadataLogCheck(NodeProperties node) {
    this.node = node;
    node.allControllerAddresses().forEach(this::addController);
  }

  private void addController(String address) {
    controllers.computeIfAbsent(address, key -> new NodeConnection(key, node.clientProperties()));
  }

  /** Returns the reason why the node is not ready, or empty if it has caught up. */
  public Optional<String> reasonNotReady() {
    List<NodeConnection> candidates = new ArrayList<>(controllers.values());
    if (candidates.remove(leader)) {
      candidates.add(0, leader);
    }
    leader = null;
    wasCaughtUp = false;
    String failure = "";
    for (NodeConnection controller : candidates) {
      try {
        DescribeQuorumResponseData quorum = RunningQuorum.describe(controller);
        leader = controller;
        addVotersOf(quorum);
        PartitionData log = quorum.topics().get(0).partitions().get(0);
        wasCaughtUp = isCaughtUp(node.nodeId(), log);
        isCaughtUpByVoter = log.currentVoters().stream()
            .collect(Collectors.toMap(
                ReplicaState::replicaId, each -> isCaughtUp(each.replicaId(), log)));
        return wasCaughtUp
            ? Optional.empty()
            : Optional.of(node.pod() + " has not caught up with the metadata log");
      } catch (IOException e) {
        controller.close();
        failure = e.getMessage();
      }
    }
    return Optional.of(node.pod() + " cannot reach the active controller: " + failure);
  }

  /** Copies the addresses of the known controllers to a view. */
  public void update(ClusterView view) {
    view.setControllers(new ArrayList<>(controllers.keySet()), isCaughtUpByVoter, wasCaughtUp);
  }

  /** Learns the addresses of voters that have joined a dynamic quorum since this node started. */
  private void addVotersOf(DescribeQuorumResponseData quorum) {
    for (DescribeQuorumResponseData.Node voter : quorum.nodes()) {
      Listener listener = voter.listeners().find(node.controllerListenerName());
      if (listener != null) {
        addController(listener.host() + ":" + listener.port());
      }
    }
  }

  /**
   * Returns whether a voter or observer was recently caught up. Both times come from the leader's
   * clock, because the leader reports the current time for itself.
   */
  public static boolean isCaughtUp(int nodeId, PartitionData quorum) {
    long caughtUp = lastCaughtUpMillis(nodeId, quorum);
    return caughtUp >= 0
        && lastCaughtUpMillis(quorum.leaderId(), quorum) - caughtUp <= MAX_LAG_MILLIS;
  }

  private static long lastCaughtUpMillis(int nodeId, PartitionData quorum) {
    return Stream.concat(quorum.currentVoters().stream(), quorum.observers().stream())
        .filter(replica -> replica.replicaId() == nodeId)
        .mapToLong(ReplicaState::lastCaughtUpTimestamp)
        .max()
        .orElse(-1);
  }

  public void close() {
    controllers.values().forEach(NodeConnection::close);
  }
}
