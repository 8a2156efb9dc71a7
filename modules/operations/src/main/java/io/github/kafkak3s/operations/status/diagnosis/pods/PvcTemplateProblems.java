package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.Event;
import io.github.kafkak3s.operations.status.model.FieldDifference;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Sizes;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares each PVC with its committed template. Kubernetes applies a changed template only to new
 * PVCs, so the existing ones need a manual step.
 */
public record PvcTemplateProblems(StatusContext context, ManifestDrift differences) {
  /** How long an expansion may take before it counts as stuck. */
  private static final int EXPANSION_MINUTES = 10;

  private static final String[] REQUESTED_SIZE = {"spec", "resources", "requests", "storage"};
  private static final String[] CLASS_NAME = {"spec", "storageClassName"};

  /** A bound PVC with the committed template that it belongs to. */
  private record Claim(PodState pod, K8sObject pvc, YamlNode template) {
    String className() {
      return pvc.node().textAt(CLASS_NAME);
    }

    String wantedSize() {
      return template.textAt(REQUESTED_SIZE);
    }

    /** Returns whether a size in the PVC is known to be below the size of the template. */
    boolean isTooSmallAt(String... path) {
      return Quantity.parse(pvc.node().textAt(path))
          .flatMap(size -> Quantity.parse(wantedSize()).map(wanted -> size.compareTo(wanted) < 0))
          .orElse(false);
    }
  }

  /** Returns no problems until the templates are deployed, because the drift comes first. */
  public List<Problem> findProblems() {
    if (differences.all().stream().anyMatch(FieldDifference::isImmutable)) {
      return List.of();
    }
    return context.kafkaPods(pod -> context.committed().isKafkaPod(pod.name())).stream()
        .flatMap(this::claimsOf)
        .flatMap(claim -> diagnoseClass(claim).or(() -> diagnoseSize(claim)).stream())
        .toList();
  }

  private Stream<Claim> claimsOf(PodState pod) {
    return context.committed().owner(pod).stream()
        .filter(owner -> !context.committed().bundle().set().hasUnknownChanges(owner.object()))
        .flatMap(owner -> owner.claimTemplates().stream())
        .flatMap(template -> context
            .live()
            .find("PersistentVolumeClaim", template.textAt("metadata", "name") + "-" + pod.name())
            .filter(pvc -> pvc.node().textAt("status", "phase").equals("Bound"))
            .map(pvc -> new Claim(pod, pvc, template))
            .stream());
  }

  /** A PVC keeps its class when its directory is declared, which DeclaredVolumeProblems checks. */
  private Optional<Problem> diagnoseClass(Claim claim) {
    String wanted = claim.template().textAt(CLASS_NAME);
    if (wanted.isEmpty()
        || claim.className().isEmpty()
        || wanted.equals(StorageClass.DECLARED)
        || wanted.equals(claim.className())) {
      return Optional.empty();
    }
    return Optional.of(PvcTemplateMessages.otherClass(context, claim.className(), wanted)
        .withPods(List.of(claim.pod().name())));
  }

  private Optional<Problem> diagnoseSize(Claim claim) {
    if (!claim.isTooSmallAt(REQUESTED_SIZE)
        && !claim.isTooSmallAt("status", "capacity", "storage")) {
      return Optional.empty();
    }
    Optional<Problem> problem = context.nodes().isOnLocalDisk(claim.pvc())
        ? diagnoseLocalDisk(claim)
        : Optional.of(diagnoseExpansion(claim));
    return problem.map(each -> each.withPods(
        List.of(claim.pod().name()),
        "can fill the volume, because the manifests assume the larger size"));
  }

  /** A directory is never expanded, and is limited only by its file system. */
  private Optional<Problem> diagnoseLocalDisk(Claim claim) {
    long wantedBytes = Quantity.of(claim.wantedSize()).amount().longValue();
    return context
        .usage(claim.pod().name())
        .disk()
        .filter(disk -> disk.total() < wantedBytes)
        .map(disk -> PvcTemplateMessages.smallDisk(
            context, claim.pvc().name(), Sizes.format(disk.total()), claim.wantedSize()));
  }

  private Problem diagnoseExpansion(Claim claim) {
    K8sObject pvc = claim.pvc();
    String size = claim.wantedSize();
    if (claim.isTooSmallAt(REQUESTED_SIZE)) {
      String current = pvc.node().textAt(REQUESTED_SIZE);
      return context.nodes().forbidsExpansion(claim.className())
          ? PvcTemplateMessages.cannotExpand(context, pvc.name(), current, size)
          : PvcTemplateMessages.notExpanded(context, pvc.name(), current, size);
    }
    Optional<String> failure = PodState.conditionMessage(pvc, "ControllerResizeError")
        .or(() -> PodState.conditionMessage(pvc, "NodeResizeError"))
        .or(() -> context
            .live()
            .findLatestEvent(pvc, "VolumeResizeFailed", "FileSystemResizeFailed")
            .map(Event::message));
    Optional<YamlNode> awaitsRestart = PodState.condition(pvc, "FileSystemResizePending");
    boolean isRecent = awaitsRestart
        .or(() -> PodState.condition(pvc, "Resizing"))
        .flatMap(condition -> Timestamps.parse(condition.textAt("lastTransitionTime")))
        .filter(since -> !context.isOlderThan(Optional.of(since), EXPANSION_MINUTES))
        .isPresent();
    if (failure.isEmpty() && isRecent) {
      return PvcTemplateMessages.expanding(pvc.name(), size);
    }
    if (failure.isEmpty() && awaitsRestart.isPresent()) {
      return PvcTemplateMessages.awaitsRestart(
          pvc.name(), new PodDeletion(context).safeDeletionAdvice(List.of(claim.pod())));
    }
    return PvcTemplateMessages.failedExpansion(
            context, pvc.name(), pvc.node().textAt("status", "capacity", "storage"), size)
        .withEvidence(failure.orElse(""));
  }
}
