package io.github.kafkak3s.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
 * The quorum of the other controllers, as its leader describes it. A voter whose disk is lost may
 * come back with an empty one when each other voter has fetched a record that the leader appended
 * after the first look, in the same epoch:
 *
 * <ul>
 *   <li>then each of them has all that was committed before, whoever had acknowledged it;
 *   <li>and none of them is still a candidate whom the lost disk may have given its vote.
 * </ul>
 *
 * A majority of them is not enough: with five voters, a candidate among the rest may still win by
 * that vote. By default the leader appends a record every 500 ms.
 */
final class RunningQuorum {
  private final ControllerFile file;
  private String leader;
  private PartitionData first;
  private PartitionData last;
  private DescribeQuorumResponseData.NodeCollection nodes;

  /**
   * Makes one.
   *
   * @param file of the controller whose disk is empty
   */
  RunningQuorum(ControllerFile file) {
    this.file = file;
  }

  /**
   * Returns what the node has to wait for before it may format its disk; empty once it may.
   *
   * @param running the addresses of controllers that run
   */
  String obstacle(List<String> running) {
    String failure = "";
    for (String address : running) {
      try {
        look(address);
        return behind();
      } catch (IOException e) {
        failure = e.getMessage();
      }
    }
    return "the others have a leader (" + failure + ")";
  }

  /** Fails unless the controller leads: no other one describes the quorum. */
  private void look(String address) throws IOException {
    DescribeQuorumRequest request = new DescribeQuorumRequest.Builder(
            DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION))
        .build((short) 2);
    DescribeQuorumResponseData quorum =
        (DescribeQuorumResponseData) ControllerRequests.send(file, address, request);
    last = quorum.topics().get(0).partitions().get(0);
    nodes = quorum.nodes();
    leader = address;
    if (first == null || first.leaderEpoch() != last.leaderEpoch()) {
      first = last;
    }
  }

  /** Returns the end offset of the leader. */
  private static long end(PartitionData quorum) {
    return quorum.currentVoters().stream()
        .filter(voter -> voter.replicaId() == quorum.leaderId())
        .mapToLong(ReplicaState::logEndOffset)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  private String behind() {
    if (end(last) == end(first)) {
      return "the leader appends a record, after metadata.max.idle.interval.ms or for a new topic";
    }
    List<String> behind = new ArrayList<>();
    for (ReplicaState voter : last.currentVoters()) {
      boolean hasFetched = voter.logEndOffset() > end(first);
      if (voter.replicaId() == file.nodeId() && hasFetched) {
        return "the process that still runs as node " + file.nodeId() + " has ended";
      }
      if (voter.replicaId() != file.nodeId() && !hasFetched) {
        behind.add(String.valueOf(voter.replicaId()));
      }
    }
    return behind.isEmpty()
        ? ""
        : "each other voter has all metadata (not yet node " + String.join(", ", behind) + ")";
  }

  /**
   * Returns the cluster id, and the voters as {@code kafka-storage format --initial-controllers}
   * takes them, of a quorum that knows its voters by their disks: the new disk gets the identity of
   * the lost one. Empty where the quorum knows them by their ids alone, and where the node is no
   * voter.
   */
  List<String> identity() throws IOException {
    List<String> voters = new ArrayList<>();
    boolean isVoter = false;
    for (ReplicaState voter : last.currentVoters()) {
      if (voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)) {
        return List.of();
      }
      isVoter |= voter.replicaId() == file.nodeId();
      Listener at = nodes.find(voter.replicaId()).listeners().iterator().next();
      voters.add(voter(voter.replicaId(), at.host() + ":" + at.port(), voter.replicaDirectoryId()));
    }
    return isVoter ? List.of(clusterId(leader), String.join(",", voters)) : List.of();
  }

  /**
   * Returns the same for a quorum without a leader, which names no voters: this node, and one that
   * does not exist. The node never wins an election then, and takes the true voters from the log of
   * the next leader.
   */
  List<String> identityWithoutLeader(String running) throws IOException {
    return List.of(
        clusterId(running),
        voter(file.nodeId(), file.address(), Uuid.randomUuid()) + ","
            + voter(Integer.MAX_VALUE, running, Uuid.randomUuid()));
  }

  private static String voter(int id, String address, Uuid directory) {
    return id + "@" + address + ":" + directory;
  }

  /** A quorum that knows its voters by their disks has metadata version 3.9 or later. */
  private String clusterId(String address) throws IOException {
    DescribeClusterRequest request = new DescribeClusterRequest(
        new DescribeClusterRequestData().setEndpointType(EndpointType.CONTROLLER.id()), (short) 1);
    return ((DescribeClusterResponseData) ControllerRequests.send(file, address, request))
        .clusterId();
  }
}
