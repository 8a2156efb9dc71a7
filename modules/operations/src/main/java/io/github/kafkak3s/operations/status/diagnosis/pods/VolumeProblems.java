package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.Event;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a PVC has no volume. */
record VolumeProblems(StatusContext context) {
  private static final String STORAGE_PROVISIONER_ANNOTATION =
      "volume.kubernetes.io/storage-provisioner";

  /** Returns the problem with the first unbound or deleted PVC of a pod, if there is such a PVC. */
  Optional<Problem> diagnoseVolumes(PodState pod) {
    return context
        .pvcsOf(pod)
        .flatMap(claim -> diagnosePvc(pod, claim).stream())
        .findFirst();
  }

  private Optional<Problem> diagnosePvc(PodState pod, K8sObject claim) {
    String phase = claim.node().textAt("status", "phase");
    if (phase.equals("Lost")) {
      return Optional.of(diagnoseLostPvc(claim).withEffect("cannot start again after stopping"));
    }
    DeclaredVolumeProblems declared = new DeclaredVolumeProblems(context);
    if (PodState.isBeingDeleted(claim) && !declared.keepsDirectoryOf(claim)) {
      return Optional.of(diagnoseDeletedPvc(pod));
    }
    if (!phase.equals("Pending")) {
      return Optional.empty();
    }
    return declared.diagnosePendingPvc(claim).or(() -> diagnosePendingPvc(claim));
  }

  private Problem diagnoseLostPvc(K8sObject claim) {
    Optional<PersistentVolume> found = context.nodes().volumeOfPvc(claim);
    if (found.isEmpty()) {
      return new DeclaredVolumeProblems(context)
          .diagnoseDeletedVolume(claim)
          .orElseGet(() -> VolumeMessages.lostPvc(context, claim.name()));
    }
    PersistentVolume volume = found.get();
    String name = volume.object().name();
    if (!volume.isReservedFor(claim.namespace(), claim.name())) {
      return VolumeMessages.classOfReservedVolume(claim.name(), name);
    }
    return volume.isInPhase("Released")
        ? DeclaredVolumeMessages.releasedVolume(name, "that volume")
        : VolumeMessages.unboundPvc(context, claim.name());
  }

  Problem diagnoseDeletedPvc(PodState pod) {
    return VolumeMessages.deletedPvc(new PodDeletion(context).diskReplacementAdvice(pod));
  }

  /**
   * Returns an event from any pending PVC of a storage class, because they all fail for the same
   * reason.
   */
  private Optional<Event> findPendingPvcEvent(String storageClass, String... reasons) {
    return pendingPvcs(storageClass)
        .flatMap(claim -> context.live().findLatestEvent(claim, reasons).stream())
        .findFirst();
  }

  private Stream<K8sObject> pendingPvcs(String storageClass) {
    return context.kafkaPods().stream()
        .flatMap(context::pvcsOf)
        .filter(each -> each.node().textAt("status", "phase").equals("Pending")
            && each.node().textAt("spec", "storageClassName").equals(storageClass));
  }

  /**
   * Returns the step that deletes the objects still using a wrong storage class: the pending PVCs,
   * their pods, and the StatefulSets. Running pods are kept.
   */
  private String cleanupCommands(String storageClass) {
    List<String> claims = pendingPvcs(storageClass)
        .filter(each -> reservedVolume(each).isEmpty())
        .map(K8sObject::name)
        .toList();
    List<PodState> pods =
        context.kafkaPods(pod -> pod.pvcNames().stream().anyMatch(claims::contains));
    String workloads = pods.stream()
        .flatMap(pod -> context.workloadOf(pod).stream())
        .map(K8sObject::name)
        .distinct()
        .collect(Collectors.joining(" "));
    if (claims.isEmpty()) {
      return "";
    }
    return "delete the objects that still have the old class. This is safe, because these"
        + " PVCs were never bound and hold no records\nrun "
        + new PodDeletion(context).samePvcCondition(claims.get(0))
        + (workloads.isEmpty()
            ? ""
            : context.kubectlCommand("delete statefulset " + workloads + " --cascade=orphan")
                + " && ")
        + new PodDeletion(context).deleteUnscheduledPodsCommand(pods) + " && "
        + new PodDeletion(context).deletePvcsCommand(claims);
  }

  /**
   * Returns the existing volume that a pending PVC asks for by name, or that is reserved for the
   * PVC.
   */
  private Optional<String> reservedVolume(K8sObject claim) {
    return Optional.of(claim.node().textAt("spec", "volumeName"))
        .filter(name -> !name.isEmpty())
        .or(() -> context.nodes().volumesReservedFor(claim.namespace(), claim.name()).stream()
            .map(volume -> volume.object().name())
            .findFirst());
  }

  private Optional<Problem> diagnosePendingPvc(K8sObject claim) {
    String name = claim.node().textAt("spec", "storageClassName");
    List<String> classes = context.nodes().storageClasses();
    Optional<Event> failed = findPendingPvcEvent(name, "ProvisioningFailed", "FailedBinding");
    String message = failed.map(Event::message).orElse("");
    boolean isAbsent = message.contains("storageclass.storage.k8s.io \"" + name + "\" not found")
        || context.nodes().isKnown() && !name.isEmpty() && !classes.contains(name);
    Optional<String> reserved = reservedVolume(claim);
    if (reserved.isPresent() && (isAbsent || message.contains("no storage class is set"))) {
      return Optional.of(
          VolumeMessages.classOfReservedVolume(claim.name(), reserved.get()).withEvidence(message));
    }
    if (isAbsent) {
      String others =
          classes.isEmpty() ? "" : ". Available storage classes: " + NameLists.joinNames(classes);
      return Optional.of(VolumeMessages.unknownClass(context, name, others, cleanupCommands(name))
          .withEvidence(message));
    }
    if (message.contains("no storage class is set")) {
      return Optional.of(
          VolumeMessages.noClass(context, cleanupCommands(name)).withEvidence(message));
    }
    String log = name.equals("local-path")
        ? ": kubectl -n kube-system logs deployment/local-path-provisioner"
        : "";
    if (failed.isPresent()) {
      return Optional.of(VolumeMessages.failingProvisioner(name, log).withEvidence(message));
    }
    Optional<Event> begun = findPendingPvcEvent(name, "Provisioning");
    Optional<Event> waiting = findPendingPvcEvent(name, "ExternalProvisioning");
    String provisioner = claim.annotations().getOrDefault(STORAGE_PROVISIONER_ANNOTATION, "");
    if (begun.isEmpty() && waiting.isEmpty() && provisioner.isEmpty()) {
      return Optional.empty();
    }
    if (begun.isPresent()
        ? !context.isOlderThan(begun.map(Event::time), 2)
        : context.wasCreatedWithin(claim, 1)) {
      return Optional.of(VolumeMessages.provisioning(name, log));
    }
    String who = (provisioner + " of class \"" + name + "\"").strip();
    Problem problem =
        begun.isPresent() ? VolumeMessages.hangingProvisioner(who, log) : missingProvisioner(who);
    Optional<Event> event = begun.or(() -> waiting);
    return Optional.of(
        problem.withEvidence(event.stream().map(each -> claim.name() + ": " + each.message())));
  }

  private static Problem missingProvisioner(String name) {
    return name.contains("local-path")
        ? VolumeMessages.noLocalPathProvisioner(name)
        : VolumeMessages.noProvisioner(name);
  }
}
