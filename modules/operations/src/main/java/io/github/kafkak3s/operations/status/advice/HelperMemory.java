package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.Optional;

/**
 * Advice on the memory of a container in a generated bundle, to which the settings of a node pool
 * do not apply.
 */
public record HelperMemory(StatusContext context, Workload workload, Container container) {
  /**
   * Returns empty for Kafka's own container, for an unknown container and for third-party
   * manifests.
   */
  public static Optional<HelperMemory> of(StatusContext context, PodState pod, String name) {
    CommittedManifests committed = context.committed();
    boolean isKafka = committed
        .node(pod.name())
        .filter(node -> node.container().name().equals(name))
        .isPresent();
    if (isKafka || !committed.isGenerated()) {
      return Optional.empty();
    }
    return committed
        .owner(pod)
        .flatMap(workload -> workload.allContainers().stream()
            .filter(container -> container.name().equals(name))
            .findFirst()
            .map(container -> new HelperMemory(context, workload, container)));
  }

  /** Returns how to raise the memory limit, or the request of a container without a limit. */
  public String raiseLimit() {
    Optional<Quantity> limit =
        Quantity.parse(container.node().textAt("resources", "limits", "memory"));
    if (limit.isEmpty()) {
      return raise("resources.requests.memory");
    }
    if (!workload.object().isGenerated() || isBackup()) {
      return raise("resources.limits.memory");
    }
    String patch =
        "{target: {kind: %s, name: %s}, patch: [{op: add, path: %s/resources/limits/memory, value: %sMi}]}"
            .formatted(
                workload.object().kind(),
                workload.object().name(),
                container.node().pointer(),
                2 * limit.get().mebibytes());
    return new Advice(context).edit("to double the limit, append " + patch + " to spec.patches");
  }

  String raiseHeap() {
    // The heap of the backup program follows its memory limit.
    return isBackup() ? raiseLimit() : raise("-Xmx and the memory limit");
  }

  private String raise(String setting) {
    if (isBackup()) {
      return new Advice(context).edit("raise backup." + setting);
    }
    String location = workload.object().isGenerated()
        ? "with spec.patches (docs/patches.md)"
        : "in its file, which is listed under spec.extraManifests";
    return new Advice(context)
        .edit("raise %s of this container of %s %s"
            .formatted(setting, workload.quotedName(), location));
  }

  private boolean isBackup() {
    return workload.object().isGenerated()
        && workload.isBatch()
        && !context.committed().provisioners().contains(workload.object());
  }
}
