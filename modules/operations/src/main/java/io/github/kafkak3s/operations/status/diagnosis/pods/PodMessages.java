package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about pods that do not start or stop. */
final class PodMessages {
  private PodMessages() {}

  static Problem stuckInTerminating(String node) {
    return Problem.error("The pod is stuck in Terminating, because its Kubernetes node has not"
            + " reported that it stopped")
        .withHelp("check that K3s is running on node " + node
            + ". Do not delete the pod with --force while Kafka may still be running there");
  }

  static Problem terminating() {
    return Problem.info("Pods are terminating")
        .withHelp("wait while Kafka hands over the leadership of its partitions");
  }

  static Problem stopped(String reasonSuffix, String node) {
    return Problem.error("The Kubernetes node rejected or stopped the pod" + reasonSuffix)
        .withHelp(
            "check the pods and the reserved resources of the node: kubectl describe node " + node)
        .withQuotedValues(reasonSuffix);
  }

  static Problem initContainer(StatusContext context, String cause, String pod, String container) {
    return Problem.info(cause)
        .withHelp("wait for the init container to finish. To see what it is doing, run "
            + context.kubectlCommand("logs " + pod + " -c " + container))
        .withQuotedValues(cause);
  }

  static Problem noScheduler() {
    return Problem.error("No Kubernetes scheduler has tried to schedule the pods")
        .withHelp("check that K3s is running on the servers, and that spec.schedulerName of"
            + " the pod is correct");
  }

  static Problem schedulingGate() {
    return Problem.error("A scheduling gate blocks the pods")
        .withHelp("remove spec.schedulingGates from the pod, or check the Kubernetes"
            + " controller that set the gate");
  }

  static Problem newPod() {
    return Problem.info("The pod is waiting for the scheduler").withHelp("wait a few seconds");
  }

  static Problem waitsForVolume(StatusContext context, String secrets, String secretArguments) {
    Advice advice = new Advice(context);
    return Problem.error(
            "The pod is waiting for a volume, probably because a Secret is missing. It needs "
                + secrets)
        .withHelp(
            advice.restoreLostCluster(),
            "create the Secrets that are missing. To see which ones exist, run "
                + context.kubectlCommand("get secret " + secretArguments))
        .withRule("KK1002")
        .withQuotedValues(secrets);
  }

  static Problem podStarts(StatusContext context, String pod) {
    return Problem.info(
            "The pod is starting. Kubernetes is preparing its volumes, network and images")
        .withHelp("wait until the pod has started. To see its progress, run "
            + context.kubectlCommand("describe pod " + pod));
  }

  static Problem stuckFinalizer(
      StatusContext context,
      String kind,
      String name,
      String finalizer,
      String dataLossWarning,
      String resource) {
    return Problem.error(kind + " " + name + " is stuck in Terminating, because the finalizer "
            + finalizer + " has not been removed")
        .withEffect("cannot restart until the finalizer is removed")
        .withHelp(
            dataLossWarning,
            "repair the Kubernetes controller that is responsible for removing the finalizer",
            "if that is not possible, remove the finalizer yourself: "
                + context.kubectlCommand("patch " + resource + " " + name
                    + " -p '{\"metadata\":{\"$deleteFromPrimitiveList/finalizers\":[\"" + finalizer
                    + "\"]}}'"))
        .withQuotedValues(kind, name, finalizer);
  }

  static Problem scaledToZero(StatusContext context, String workload, String effectSuffix) {
    return Problem.error(workload + " is scaled to 0 replicas" + effectSuffix)
        .withHelp("apply the manifests again: " + context.applyCommand())
        .withQuotedValues(workload, effectSuffix);
  }

  static Problem tooFewPods(
      StatusContext context, String kind, String name, int existing, int desired) {
    return Problem.warning(
            kind + " " + name + " is missing pods (" + existing + " of " + desired + " exist)")
        .withHelp("if the pods stay missing, look for the reason in the events: "
            + context.kubectlCommand("describe " + kind + " " + name))
        .withQuotedValues(kind, name);
  }

  static Problem emptyBrokerWaits(String pod) {
    return Problem.warning(
            "Broker " + pod
                + " has an empty disk, and waits because its start could erase the replicas of other brokers")
        .withHelp(
            "start every broker that still has its disk. The pod continues by itself once its partitions have leaders",
            "if partitions stay offline, follow docs/replace-a-disk.md")
        .withQuotedValues(pod);
  }
}
