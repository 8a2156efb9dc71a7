package io.github.kafkak3s.compiler.version;

import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.List;

/** The actions of {@code node.jar}, for the header of its ConfigMap and for the plan. */
public enum NodeAbility {
  FORMAT("decide whether a controller may format an empty disk, and repair its quorum state"),
  HOLD(
      "hold back a Kafka node whose disk is new, old or damaged, and elect leaders for offline partitions"),
  VERIFY(
      "verify the log files, rebuild a zeroed time index, and copy a damaged replica again on request"),
  PROBE("probe the other Kafka nodes, and stop or restart Kafka if its clock is wrong"),
  SHUT_DOWN("shut down a broker whose disk hangs, and halt a JVM that is out of heap"),
  EXPIRE(
      "expire producer ids that threaten the heap, and keep the transaction markers of offline partitions"),
  WRITE_HOSTS("write the addresses of the other Kafka nodes to the container's /etc/hosts"),
  REPORT(
      "report readiness and usage, reload certificates, and delete a killed backup's hard links"),
  REJECT_WRITES("reject produce requests while disks are almost full, as Kafka's authorizer");

  private final String text;

  NodeAbility(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /** Returns whether an agent may take any of the actions in the text. */
  boolean isPossibleFor(Agent agent) {
    List<AgentPart> parts = switch (this) {
      case FORMAT -> List.of(AgentPart.FORMAT_GUARD, AgentPart.JVM_RECOVERY);
      case HOLD -> List.of(AgentPart.LOG_GUARD, AgentPart.PEER_CHECKS);
      case VERIFY, PROBE -> List.of(AgentPart.PEER_CHECKS);
      case SHUT_DOWN -> List.of(AgentPart.DISK_WATCHDOG, AgentPart.JVM_RECOVERY);
      case EXPIRE -> List.of(AgentPart.PRODUCER_ID_LIMIT, AgentPart.LOG_GUARD);
      case WRITE_HOSTS -> List.of(AgentPart.PEER_ADDRESSES);
      case REPORT -> List.of(AgentPart.READINESS, AgentPart.CERTIFICATE_RELOAD);
      case REJECT_WRITES -> List.of(AgentPart.SPACE_GUARD);
    };
    boolean isForbidden = this == SHUT_DOWN && agent.lacks(AgentPart.AUTOMATIC_RECOVERY);
    return !isForbidden && !parts.stream().allMatch(agent::lacks);
  }
}
