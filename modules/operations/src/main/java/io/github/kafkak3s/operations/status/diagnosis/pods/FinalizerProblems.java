package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports deleted objects that are stuck in Terminating because of a third-party finalizer. */
public record FinalizerProblems(StatusContext context) {
  /** Built-in finalizers, which Kubernetes removes once the pods are gone. */
  private static final Set<String> BUILT_IN_FINALIZERS =
      Set.of("kubernetes.io/pvc-protection", "foregroundDeletion", "orphan");

  public List<Problem> findProblems() {
    return Stream.concat(
            context.live().all().stream().filter(this::isKafkaObjectAwaitingFinalizer),
            context.namespace().stream())
        .filter(PodState::isBeingDeleted)
        .flatMap(object -> diagnoseStuckObject(object).stream())
        .toList();
  }

  /**
   * Returns whether an object belongs to the Kafka cluster. Excludes pods in which Kafka is still
   * running, and their PVCs, because those are not yet waiting for a finalizer.
   */
  private boolean isKafkaObjectAwaitingFinalizer(K8sObject object) {
    if (!object.hasKind("Pod") && !object.hasKind("PersistentVolumeClaim")) {
      return context.committed().findObject(object.kind(), object.name()).isPresent();
    }
    List<String> running = context.podNames(pod -> pod.runningContainer().isPresent());
    return findBlockedPod(object).filter(name -> !running.contains(name)).isPresent();
  }

  /** Returns the pod that cannot be recreated until the object is gone. */
  private Optional<String> findBlockedPod(K8sObject object) {
    String claim = object.hasKind("PersistentVolumeClaim") ? ".+-" : "";
    return context.committed().nodes().stream()
        .map(KafkaNode::podName)
        .filter(pod -> object.name().matches(claim + Pattern.quote(pod)))
        .findFirst();
  }

  private Optional<Problem> diagnoseStuckObject(K8sObject object) {
    String kind = object.kind().toLowerCase(Locale.ROOT);
    String loss = object.hasKind("PersistentVolumeClaim")
        ? "removing the finalizer deletes the records on the disk. To keep them, first"
            + " set the volume's reclaim policy to Retain (docs/taking-over-disks.md, step 2)"
        : "";
    return object.node().textsAt("metadata", "finalizers").stream()
        .filter(each -> !BUILT_IN_FINALIZERS.contains(each))
        .findFirst()
        .map(finalizer -> PodMessages.stuckFinalizer(
                context, object.kind(), object.name(), finalizer, loss, kind)
            .withPods(findBlockedPod(object).stream().toList()))
        .map(problem -> object.hasKind("PersistentVolumeClaim")
            ? problem.withTraits(Trait.REPLACES_DISK)
            : problem);
  }
}
