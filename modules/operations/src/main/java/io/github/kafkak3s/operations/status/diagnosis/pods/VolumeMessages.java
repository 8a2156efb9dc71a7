package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The messages about PVCs and their volumes. */
final class VolumeMessages {
  private VolumeMessages() {}

  static Problem unboundPvc(StatusContext context, String pvc) {
    return Problem.error("PVC " + pvc + " is in the phase Lost, because its PersistentVolume was"
            + " replaced or edited. That leaves the files intact")
        .withHelp(
            "bind the PVC again: " + bindCommand(context, pvc),
            "do not use kubectl replace, or Argo CD's Replace=true, for PersistentVolumes")
        .withQuotedValues(pvc);
  }

  /** Kubernetes binds a PVC without this annotation to its {@code volumeName}, and restores it. */
  private static String bindCommand(StatusContext context, String pvc) {
    return context.kubectlCommand("annotate pvc " + pvc + " pv.kubernetes.io/bind-completed-");
  }

  /** Applying the volume is not enough, because its {@code claimRef} then lacks the PVC's uid. */
  static Problem deletedDeclaredVolume(StatusContext context, String pvc) {
    return Problem.error("PVC " + pvc + " is in the phase Lost, because its declared"
            + " PersistentVolume was deleted. That leaves the files intact")
        .withSteps(
            "apply the manifests, to recreate the PersistentVolume: " + context.applyCommand(),
            "bind the PVC again: " + bindCommand(context, pvc))
        .withQuotedValues(pvc);
  }

  static Problem lostPvc(StatusContext context, String pvc) {
    return Problem.error("PVC " + pvc
            + " is in the phase Lost, because its PersistentVolume was deleted or replaced")
        .withHelp(
            "if the PersistentVolume is missing, but its files are still on the disk, recreate it"
                + " under its old name",
            "then bind the PVC again: " + bindCommand(context, pvc),
            "if the files are gone, follow docs/replace-a-disk.md")
        .withRule("KK9011")
        .withQuotedValues(pvc)
        .withTraits(Trait.REPLACES_DISK);
  }

  static Problem deletedPvc(String replacementAdvice) {
    return Problem.error("The pod's PVC was deleted while it was still in use")
        .withHelp(
            "if the volume still exists, set its reclaim policy to Retain now"
                + " (docs/taking-over-disks.md, step 2). Without Retain, the records are"
                + " deleted when the pod stops",
            "the pod has to be recreated with a new, empty disk",
            replacementAdvice);
  }

  static Problem unknownClass(
      StatusContext context, String storageClass, String alternativesSuffix, String cleanupStep) {
    Advice advice = new Advice(context);
    return Problem.error(
            "Storage class \"" + storageClass + "\" does not exist" + alternativesSuffix)
        .withHelp("install the storage class. To use another class instead, follow these steps:")
        .withSteps(
            advice.editAndAccept(
                "KK9506", "correct the node pool's storage.class", "correct storageClassName"),
            cleanupStep,
            "apply the manifests again: " + context.applyCommand())
        .withRule("KK1002")
        .withQuotedValues(storageClass, alternativesSuffix)
        .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE);
  }

  static Problem noClass(StatusContext context, String cleanupStep) {
    Advice advice = new Advice(context);
    return Problem.error(
            "The PVCs have no storageClassName, and the cluster has no default storage class")
        .withSteps(
            advice.editAndAccept(
                "KK9506", "correct the node pool's storage.class", "correct storageClassName"),
            cleanupStep,
            "apply the manifests again: " + context.applyCommand())
        .withRule("KK6001")
        .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE);
  }

  static Problem classOfReservedVolume(String pvc, String volume) {
    return Problem.error("PVC " + pvc + " is reserved for the existing volume " + volume
            + ", but is not bound to it")
        .withHelp(
            "keep the PVC, because the volume may hold records",
            "compare the storage class and the claimRef of the volume with the PVC:"
                + " kubectl describe pv " + volume)
        .withQuotedValues(pvc, volume);
  }

  static Problem failingProvisioner(String storageClass, String logCommandSuffix) {
    return Problem.error(
            "The storage provisioner of class \"" + storageClass + "\" cannot create the volume")
        .withHelp("read the log of the storage provisioner" + logCommandSuffix)
        .withQuotedValues(storageClass);
  }

  static Problem provisioning(String storageClass, String logCommandSuffix) {
    return Problem.info(
            "The storage provisioner of class \"" + storageClass + "\" is creating the volume")
        .withHelp("if this takes longer than two minutes, read the log of the storage provisioner"
            + logCommandSuffix)
        .withQuotedValues(storageClass);
  }

  static Problem hangingProvisioner(String provisioner, String logCommandSuffix) {
    return Problem.error("No PersistentVolume was created, because the storage provisioner "
            + provisioner + " does not respond")
        .withHelp("read the log of the storage provisioner" + logCommandSuffix)
        .withQuotedValues(provisioner);
  }

  static Problem noLocalPathProvisioner(String provisioner) {
    return Problem.error("No PersistentVolume was created, because the storage provisioner "
            + provisioner + " does not respond")
        .withHelp(
            "check that the storage provisioner is running: kubectl -n kube-system get"
                + " deployment local-path-provisioner",
            "K3s does not install local-path-provisioner if the server was started with"
                + " --disable=local-storage")
        .withQuotedValues(provisioner);
  }

  static Problem noProvisioner(String provisioner) {
    return Problem.error("No PersistentVolume was created, because the storage provisioner "
            + provisioner + " does not respond")
        .withHelp("check that the storage driver is installed and running: kubectl get"
            + " csidrivers; kubectl get pods -A")
        .withQuotedValues(provisioner);
  }
}
