package io.github.kafkak3s.node.format;

import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.EndpointType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/**
 * Checks whether the running quorum can safely accept a voter that has lost its disk.
 *
 * <p>Rejoining is safe once every other voter has fetched a record that the leader appended after
 * this check began, within the same leader epoch. This guarantees that:
 *
 * <ul>
 *   <li>every other voter has all previously committed records, including those that the voter
 *       acknowledged before it lost its disk;
 *   <li>no other voter is still a candidate in an election in which the voter may have voted before
 *       it lost its disk.
 * </ul>
 *
 * <p>Checking only a majority is not enough: with five voters, an unchecked candidate could still
 * win with the vote that was cast before the disk was lost. By default, the leader appends a record
 * every 500 ms.
 */
public final class RunningQuorum {
  private final NodeProperties file;
  private String leader;
  private PartitionData first;
  private PartitionData last;
  private DescribeQuorumResponseData.NodeCollection nodes;

  /** Creates a check for the controller with the empty disk, given that controller's config. */
  public RunningQuorum(NodeProperties file) {
    this.file = file;
  }

  /**
   * Queries the leader, and returns whether the disk may be formatted.
   *
   * @param runningAddresses the addresses of the running controllers
   */
  public RejoinCheck checkRejoinSafety(List<String> runningAddresses) {
    String failure = "";
    for (String address : runningAddresses) {
      try {
        fetchQuorumState(address);
        return RejoinCheck.evaluate(file.nodeId(), first, last);
      } catch (IOException e) {
        failure = e.getMessage();
      }
    }
    return RejoinCheck.noLeader(failure);
  }

  /**
   * Fetches the quorum state from the controller at the given address. Fails if that controller is
   * not the leader.
   */
  private void fetchQuorumState(String address) throws IOException {
    DescribeQuorumResponseData quorum;
    try (NodeConnection controller = new NodeConnection(address, file.clientProperties())) {
      quorum = describe(controller);
    }
    last = quorum.topics().get(0).partitions().get(0);
    nodes = quorum.nodes();
    leader = address;
    if (first == null || first.leaderEpoch() != last.leaderEpoch()) {
      first = last;
    }
  }

  /** Queries a controller for the quorum state. Fails if that controller is not the leader. */
  public static DescribeQuorumResponseData describe(NodeConnection controller) throws IOException {
    return (DescribeQuorumResponseData) controller.send(new DescribeQuorumRequest.Builder(
            DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION))
        .build((short) 2));
  }

  /**
   * Returns the identity that lets the new disk replace the lost disk in a dynamic quorum. Returns
   * empty for a static quorum, and if this node is not a voter.
   */
  public Optional<VoterIdentity> findVoterIdentity() throws IOException {
    List<String> voters = new ArrayList<>();
    boolean isVoter = false;
    for (ReplicaState voter : last.currentVoters()) {
      if (voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)) {
        return Optional.empty();
      }
      isVoter |= voter.replicaId() == file.nodeId();
      Listener at = nodes.find(voter.replicaId()).listeners().iterator().next();
      voters.add(
          formatVoter(voter.replicaId(), at.host() + ":" + at.port(), voter.replicaDirectoryId()));
    }
    return isVoter
        ? Optional.of(new VoterIdentity(fetchClusterId(leader), String.join(",", voters)))
        : Optional.empty();
  }

  /**
   * Returns a voter identity to use when a dynamic quorum has no leader and its voters therefore
   * cannot be queried. The identity lists this node and a nonexistent second voter, so this node
   * cannot win an election. It learns the real voters from the next leader's log.
   */
  VoterIdentity identityWithoutLeader(String controllerAddress) throws IOException {
    return new VoterIdentity(
        fetchClusterId(controllerAddress),
        formatVoter(file.nodeId(), file.controllerAddress(), Uuid.randomUuid()) + ","
            + formatVoter(Integer.MAX_VALUE, controllerAddress, Uuid.randomUuid()));
  }

  private static String formatVoter(int id, String address, Uuid directory) {
    return id + "@" + address + ":" + directory;
  }

  /**
   * Queries a controller for the cluster id. Controllers accept the DescribeCluster request here,
   * because a dynamic quorum needs metadata version 3.9 or later.
   */
  private String fetchClusterId(String address) throws IOException {
    DescribeClusterRequest request = new DescribeClusterRequest(
        new DescribeClusterRequestData().setEndpointType(EndpointType.CONTROLLER.id()), (short) 1);
    try (NodeConnection controller = new NodeConnection(address, file.clientProperties())) {
      return ((DescribeClusterResponseData) controller.send(request)).clusterId();
    }
  }
}
