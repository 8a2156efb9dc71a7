package io.github.kafkak3s.operations.status.diagnosis.nodes;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;

/** The messages about Kubernetes nodes. */
final class NodeMessages {
  private static final String CORRECTION_SECTION =
      "docs/declared-volumes.md, \"Correct a node name\"";

  private NodeMessages() {}

  static Problem silentK3s(String node) {
    return Problem.warning(
            "K3s on node " + node + " does not respond, but Kafka is still running there")
        .withEffect("cannot be stopped or replaced")
        .withHelp("restart K3s on that node. Run systemctl restart k3s-agent on an agent node,"
            + " or systemctl restart k3s on a server node");
  }

  static Problem removedNode(String node) {
    return Problem.error("Node " + node
            + " was removed from the Kubernetes cluster, so the volumes on it are unavailable")
        .withEffect("cannot move to another node without those volumes")
        .withHelp(
            "add the node to the Kubernetes cluster again under the same name. Do not uninstall"
                + " K3s from it first, because that deletes its local-path volumes",
            "if the node is gone for good, follow docs/replace-a-disk.md")
        .withTraits(Trait.REPLACES_DISK);
  }

  static Problem otherHostname(StatusContext context, String node, String label) {
    return Problem.error(nodesField(context) + " has the node name " + node
            + ", but volumes select a node by its label kubernetes.io/hostname, which is " + label)
        .withHelp("write " + label + " instead, and recreate the PVC as in " + CORRECTION_SECTION)
        .withQuotedValues(node, label);
  }

  static Problem unknownHostname(StatusContext context, String declared, String hostnames) {
    return Problem.error(nodesField(context) + " has " + declared + ", but no Kubernetes node has"
            + " that value in its label kubernetes.io/hostname. The nodes have " + hostnames)
        .withHelp(
            "if the name is wrong, follow " + CORRECTION_SECTION,
            "if the name is right, add the node to the Kubernetes cluster. If it has Kafka's files,"
                + " do not uninstall K3s from it first",
            "only if the pod has run there, and the machine is gone for good, follow"
                + " docs/replace-a-disk.md")
        .withQuotedValues(declared, hostnames)
        .withTraits(Trait.REPLACES_DISK);
  }

  static Problem boundToEarlierNode(String bound, String declared) {
    return Problem.error("The pod's volume is declared on " + declared
            + ", but its PVC is still bound to a volume on " + bound + ", which matches no node")
        .withHelp("recreate the PVC as in docs/kubernetes-nodes.md, \"Move a volume\"")
        .withQuotedValues(bound, declared);
  }

  private static String nodesField(StatusContext context) {
    return context.committed().isGenerated() ? "storage.nodes" : "The volume's nodeAffinity";
  }

  static Problem renamedNode(String oldName, String newName) {
    return Problem.error("Node \"" + oldName + "\" was renamed to \"" + newName
            + "\", but the volumes on it are bound to the old name")
        .withEffect("cannot run until the node has its old name again")
        .withHelp("keep the PVCs, because the records are intact (docs/kubernetes-nodes.md, \"A"
            + " node was renamed\")")
        .withSteps(
            "on that node, set \"node-name: " + oldName
                + "\" in /etc/rancher/k3s/config.yaml, or pass that name in --node-name or"
                + " K3S_NODE_NAME",
            "restart K3s on that node",
            "remove the Node object with the new name: kubectl delete node " + newName);
  }

  static Problem unreachableNode(String nodesWithVerb) {
    return Problem.warning(nodesWithVerb + " not respond to the API server")
        .withEffect("may be down")
        .withHelp(
            "check that each node named above has power and network. Kubernetes needs up"
                + " to a minute to report a failed node",
            "if a node is running, allow connections from the K3s servers to its port 10250");
  }

  static Problem nodeDown(
      String nodesWithVerb, String nodes, String terminatingSuffix, String nounWithVerb) {
    return Problem.error(nodesWithVerb + " down")
        .withEffect("cannot run until " + nounWithVerb + " back")
        .withHelp(
            "bring " + nodes + " back online. The pods then start by themselves"
                + terminatingSuffix,
            "if a node is gone for good, follow docs/replace-a-disk.md")
        .withTraits(Trait.REPLACES_DISK);
  }

  static Problem nodeDownWithMovableVolumes(String node, String steps) {
    return Problem.error(NameLists.nodesWithVerb(List.of(node), "is", "are") + " down")
        .withEffect("cannot run until the node is back, or is marked as out of service")
        .withHelp(
            "keep the PVCs, because another Kubernetes node can attach their volumes",
            "bring " + node
                + " back online, or move its pods as follows. With pod anti-affinity, they need a spare node",
            steps);
  }

  static Problem nodeNotReady(
      String nodesWithVerb, String nodes, String terminatingSuffix, String nounWithVerb) {
    return Problem.error(nodesWithVerb + " not ready")
        .withEffect("cannot run until " + nounWithVerb + " ready again")
        .withHelp("look for the cause on " + nodes
            + " with journalctl -u k3s -u k3s-agent. Then restart K3s, or reboot the node"
            + terminatingSuffix);
  }

  static Problem cpuLimit(StatusContext context) {
    Advice advice = new Advice(context);
    return Problem.warning("The CPU limit of the pods is too low for Kafka")
        .withEffect("cannot respond in time")
        .withHelp(
            advice.edit(
                "remove or raise the node pool's resources.limits.cpu",
                "remove or raise limits.cpu"),
            "Kafka does not need a CPU limit")
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem busyNodes(String nodes) {
    return Problem.warning("Kafka gets too little CPU time on " + nodes)
        .withEffect("cannot respond in time")
        .withHelp("stop or move other workloads that use much CPU. To find them, run \"top\" on"
            + " the node, or run kubectl top pods -A --sort-by=cpu");
  }
}
