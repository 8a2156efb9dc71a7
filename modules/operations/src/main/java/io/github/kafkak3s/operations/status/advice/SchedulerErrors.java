package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** The reasons for which the scheduler finds no Kubernetes node. */
public final class SchedulerErrors {

  /** The states of Kubernetes nodes, whose advice is the same for every pod. */
  public static final ErrorTable<ErrorContext> NODE_STATES = new ErrorTable<>(List.of(
      KnownError.of(
          "were unschedulable|node.kubernetes.io/unschedulable",
          (error, match) -> Problem.error(
                  error.cordonedNodesWithVerb() + " cordoned (SchedulingDisabled)")
              .withHelp("when the maintenance is done, run kubectl uncordon "
                  + error.cordonedNodeArguments())),
      KnownError.of(
          "node.kubernetes.io/(not-ready|unreachable)",
          (error, match) -> Problem.error("A Kubernetes node that the pods need is down")
              .withHelp("bring the node back. To see which node is down, run kubectl get nodes")),
      KnownError.of(
          "node.cloudprovider.kubernetes.io/uninitialized",
          (error, match) -> Problem.error("The Kubernetes nodes still have the taint"
                  + " node.cloudprovider.kubernetes.io/uninitialized")
              .withHelp("check that K3s is running on the servers, because the K3s cloud controller"
                  + " removes this taint"))));

  public static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          TiedPodAdvice.VOLUME_CONFLICT, (error, match) -> new TiedPodAdvice(error).explain()),
      KnownError.of(
          "Insufficient ([a-z0-9./-]*[a-z0-9])",
          (error, match) -> Problem.error("No Kubernetes node has enough free " + match.group(1)
                  + error.describeRequestAndCapacity(match.group(1)))
              .withHelp(
                  "stop other pods, or add a larger Kubernetes node", error.smallerRequestAdvice())
              .withRule("KK7016")
              .withQuotedValues(match.group(1), error.describeRequestAndCapacity(match.group(1)))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "Too many pods",
          (error, match) -> Problem.error(
                  "The Kubernetes nodes already run their maximum number of pods")
              .withHelp("stop other pods, add a node, or raise the kubelet's max-pods")),
      KnownError.of(
          "exceed max volume count",
          (error, match) -> Problem.error(
                  "The Kubernetes nodes already have their maximum number of volumes attached")
              .withHelp("add a node, or move other pods that use volumes")),
      KnownError.of(
          "enough free storage",
          (error, match) -> Problem.error(
                  "No Kubernetes node has enough free storage for the volumes of the pods")
              .withHelp("add storage to the nodes, or use another storage class")),
      KnownError.of(
          "available persistent volumes to bind",
          (error, match) -> Problem.error("No PersistentVolume is available for the PVCs")
              .withHelp(
                  "if the pods had volumes with records before, bind the PVCs to those volumes"
                      + " (docs/taking-over-disks.md)",
                  "for a new cluster, create a PersistentVolume for each PVC, or use a storage"
                      + " class that creates volumes, such as \"local-path\"")
              .withRule("KK6014")),
      KnownError.of(
          "untolerated taint(?:\\(s\\))? ?\\{?([^}]*)",
          (error, match) -> Problem.error(
                  "The pods do not tolerate a taint of the Kubernetes nodes (" + match.group(1)
                      + ")")
              .withHelp(
                  "remove the taint from the Kubernetes nodes",
                  "to keep the taint instead, " + error.tolerationAdvice())
              .withRule("KK7015")
              .withQuotedValues(match.group(1))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "node affinity/selector",
          (error, match) -> Problem.error(
                  "No Kubernetes node matches the nodeSelector or node affinity of the pods")
              .withHelp("add the required labels to the Kubernetes nodes, or "
                  + error.advice().correct("the node pool's nodeSelector", "the nodeSelector"))
              .withRule("KK7015")
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "0/([0-9]+) nodes.*(?:anti-affinity|topology spread)",
          (error, match) -> Problem.error("Each of the " + error.replicas()
                  + " pods needs its own Kubernetes node (anti-affinity), but the Kubernetes"
                  + " cluster has only " + match.group(1))
              .withHelp(
                  "add a Kubernetes node",
                  "to let pods share a node instead, "
                      + error
                          .advice()
                          .edit(
                              "set \"spread\" to \"preferred\" for the node pools",
                              "make the anti-affinity preferred")
                      + ". A node with the volumes of several Kafka pods cannot be drained")
              .withRule("KK7006")
              .withQuotedValues(match.group(1))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "free ports",
          (error, match) -> Problem.error(
                  "The hostPort of the pods is already in use on the Kubernetes nodes")
              .withHelp("free the port, or choose another hostPort")
              .withRule("KK5012")),
      KnownError.of("", (error, match) -> Problem.error("No Kubernetes node can run the pods"))));

  private SchedulerErrors() {}

  /** Explains a message of the scheduler about a pod that it cannot place. */
  public static Problem explain(ErrorContext error) {
    TiedPodAdvice tied = new TiedPodAdvice(error);
    return error
        .explainWith(NODE_STATES)
        .orElseGet(
            () -> tied.applies() ? tied.explain() : error.explainWith(TABLE).orElseThrow());
  }
}
