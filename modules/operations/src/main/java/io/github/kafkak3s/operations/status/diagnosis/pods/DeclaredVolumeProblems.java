package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.objects.HostDirectory;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the volumes that the manifests declare with the volumes that the PVCs are bound to. */
public record DeclaredVolumeProblems(StatusContext context) {
  /** A declared volume whose PVC is bound to a known volume, which may be another one. */
  private record Binding(ReservedVolume declared, K8sObject claim, PersistentVolume bound) {
    boolean usesDeclaredDirectory() {
      return bound.directory().equals(Optional.of(declared.directory()));
    }

    /** Returns whether local-path has created the two directories for two different PVCs. */
    boolean declaresDirectoryOfEarlierPvc() {
      return declared.takesOverLocalPathDirectory()
          && bound
              .directory()
              .filter(each -> each.wasProvisionedFor(declared.namespace(), declared.pvcName()))
              .filter(each -> !each.path().equals(declared.directory().path()))
              .isPresent();
    }

    String describeDifference() {
      String current = bound
          .directory()
          .map(HostDirectory::describe)
          .orElse("the volume " + bound.object().name());
      return "%s uses %s instead of %s"
          .formatted(declared.pvcName(), current, declared.directory().describe());
    }
  }

  /** Returns the problems that a later rebuild of K3s, or a deleted PVC, would bring to light. */
  public List<Problem> findProblems() {
    List<Binding> bindings = bindings();
    List<Problem> problems = new ArrayList<>();
    diagnoseOtherDirectories(bindings).ifPresent(problems::add);
    diagnoseDeletePolicy(bindings).ifPresent(problems::add);
    diagnoseRivalVolumes().ifPresent(problems::add);
    for (Binding binding : bindings) {
      if (PodState.isBeingDeleted(binding.claim()) && keepsDirectoryOf(binding.claim())) {
        problems.add(DeclaredVolumeMessages.deletedPvc(binding.claim().name()));
      }
    }
    return problems;
  }

  private List<Binding> bindings() {
    List<Binding> bindings = new ArrayList<>();
    for (ReservedVolume declared : context.committed().declaredVolumes()) {
      context
          .live()
          .find("PersistentVolumeClaim", declared.pvcName())
          .ifPresent(claim -> context
              .nodes()
              .volumeOfPvc(claim)
              .ifPresent(bound -> bindings.add(new Binding(declared, claim, bound))));
    }
    return bindings;
  }

  private Optional<Problem> diagnoseOtherDirectories(List<Binding> bindings) {
    List<Binding> different =
        bindings.stream().filter(each -> !each.usesDeclaredDirectory()).toList();
    if (different.isEmpty()) {
      return Optional.empty();
    }
    List<String> evidence = different.stream().map(Binding::describeDifference).toList();
    if (different.stream().noneMatch(Binding::declaresDirectoryOfEarlierPvc)) {
      return Optional.of(DeclaredVolumeMessages.otherDirectories().withEvidenceSample(evidence));
    }
    List<String> current = bindings.stream()
        .filter(Binding::usesDeclaredDirectory)
        .map(each -> each.declared().pvcName())
        .toList();
    Problem problem = current.isEmpty()
        ? DeclaredVolumeMessages.directoriesOfEarlierCluster()
        : DeclaredVolumeMessages.mixedDirectories(NameLists.joinNames(current));
    return Optional.of(problem.withEvidenceSample(evidence));
  }

  /** Finds the provisioned volumes that would delete a declared directory together with a PVC. */
  private Optional<Problem> diagnoseDeletePolicy(List<Binding> bindings) {
    String volumes = bindings.stream()
        .filter(each -> each.usesDeclaredDirectory() && each.bound().hasDeleteReclaimPolicy())
        .map(each -> each.bound().object().name())
        .collect(Collectors.joining(" "));
    return volumes.isEmpty()
        ? Optional.empty()
        : Optional.of(DeclaredVolumeMessages.deletePolicy(volumes));
  }

  /** Finds the unbound volumes of earlier declarations, which a new PVC could bind instead. */
  private Optional<Problem> diagnoseRivalVolumes() {
    List<String> rivals = new ArrayList<>();
    for (ReservedVolume declared : context.committed().declaredVolumes()) {
      context.nodes().volumesReservedFor(declared.namespace(), declared.pvcName()).stream()
          .filter(volume -> volume.isInPhase("Available") && !volume.hasDeleteReclaimPolicy())
          .filter(volume -> !volume.directory().equals(Optional.of(declared.directory())))
          .forEach(volume -> rivals.add(volume.object().name()));
    }
    return rivals.isEmpty()
        ? Optional.empty()
        : Optional.of(DeclaredVolumeMessages.rivalVolumes(String.join(" ", rivals)));
  }

  /** Returns whether a PVC uses its declared directory, and its deletion leaves the files alone. */
  boolean keepsDirectoryOf(K8sObject claim) {
    return bindings().stream()
        .filter(each -> each.claim().name().equals(claim.name()))
        .anyMatch(each -> each.usesDeclaredDirectory() && !each.bound().hasDeleteReclaimPolicy());
  }

  /** Explains why a PVC is not bound, or returns empty if it has no declared volume. */
  Optional<Problem> diagnosePendingPvc(K8sObject claim) {
    return context.committed().declaredVolumes().stream()
        .filter(declared -> declared.pvcName().equals(claim.name()))
        .findFirst()
        .map(declared -> diagnoseMissingVolume(
                declared.name(), DeclaredVolumeMessages.missingVolume(context))
            .orElseGet(() -> diagnoseUnboundVolume(declared, claim)));
  }

  /** Explains why a PVC is Lost, or returns empty unless a declared volume was deleted. */
  Optional<Problem> diagnoseDeletedVolume(K8sObject claim) {
    return diagnoseMissingVolume(
        claim.node().textAt("spec", "volumeName"),
        VolumeMessages.deletedDeclaredVolume(context, claim.name()));
  }

  /** Returns the given problem if a PersistentVolume is declared, and is known not to exist. */
  private Optional<Problem> diagnoseMissingVolume(String name, Problem problem) {
    boolean isDeclared = context.committed().declaredVolumes().stream()
        .anyMatch(each -> each.name().equals(name));
    if (!isDeclared
        || !context.nodes().isKnown()
        || context.nodes().findVolume(name).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(problem.withExplainedDifference("PersistentVolume", name, ""));
  }

  private Problem diagnoseUnboundVolume(ReservedVolume declared, K8sObject claim) {
    Optional<PersistentVolume> live = context.nodes().findVolume(declared.name());
    if (live.filter(volume -> volume.isInPhase("Released")).isPresent()) {
      return DeclaredVolumeMessages.releasedVolume(
          declared.name(), declared.directory().describe());
    }
    return context.wasCreatedWithin(claim, 1)
        ? DeclaredVolumeMessages.binding()
        : VolumeMessages.classOfReservedVolume(claim.name(), declared.name());
  }

  /**
   * Returns the problem if a message of the kubelet reports that a declared directory is missing.
   */
  Optional<Problem> diagnoseMissingDirectory(PodState pod, String message) {
    return context.committed().declaredVolumesOf(pod.name()).stream()
        .map(ReservedVolume::directory)
        .filter(directory -> message.contains("\"" + directory.path() + "\" does not exist"))
        .findFirst()
        .map(directory ->
            DeclaredVolumeMessages.missingDirectory(directory.node(), directory.path()));
  }
}
