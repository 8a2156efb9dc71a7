package io.github.kafkak3s.operations.status.diagnosis.network;

import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about the pod network between Kubernetes nodes, with the remedies for K3s. */
final class PodNetworkMessages {
  private static final String OFFLOAD =
      "if ping works between the pods, turn off checksum offload with \"ethtool -K flannel.1 tx-checksum-ip-generic off\"";

  private PodNetworkMessages() {}

  static Problem dropsLargePackets(String nodes) {
    return Problem.error("The pod network drops large packets at " + nodes)
        .withHelp(
            "on " + nodes
                + ", lower the MTU of the interface that flannel uses to the MTU of the path, and reboot");
  }

  static Problem blocksInbound(String node) {
    return Problem.error("The pod network lets no connection in to " + node
            + ", although its pods can connect out")
        .withHelp(firewall(node));
  }

  static Problem cutOff(String node) {
    return Problem.error("The pod network has cut " + node + " off from the other nodes")
        .withHelp(routes(node), firewall(node), OFFLOAD);
  }

  static Problem brokenBetween(String nodes) {
    return Problem.error("The pod network is broken between " + nodes)
        .withHelp(firewall(nodes), routes(nodes), OFFLOAD);
  }

  static Problem blocksPorts(String nodes) {
    return Problem.error("The pod network rejects connections to Kafka's ports at " + nodes)
        .withHelp(
            firewall(nodes),
            "if your network plugin has policies of its own, allow the traffic between the Kafka pods there");
  }

  static String describe(Link link) {
    String result = link.state() == Link.State.LARGE_PACKETS_LOST
        ? "%s on %s can send only small packets to %s on %s"
        : "%s on %s cannot connect to %s on %s";
    return result.formatted(
        link.source().name(),
        link.source().nodeName(),
        link.target().name(),
        link.target().nodeName());
  }

  private static String firewall(String nodes) {
    return "in the firewall of " + nodes
        + ", allow UDP port 8472 from the other nodes, and all traffic from the pod network (10.42.0.0/16 by default)";
  }

  private static String routes(String nodes) {
    return "if \"ip route\" on " + nodes
        + " lacks a route over flannel.1 to another node, restart K3s there";
  }
}
