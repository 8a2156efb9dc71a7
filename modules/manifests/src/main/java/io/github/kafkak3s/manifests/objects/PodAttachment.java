package io.github.kafkak3s.manifests.objects;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An object that acts on pods that do not name it, such as a Service or a ResourceQuota.
 *
 * @param appliesTo tests whether the object applies to a workload's pods or namespace
 */
public record PodAttachment(K8sObject object, Predicate<Workload> appliesTo) {
  /** Returns the attachments among the given objects, in order. */
  public static List<PodAttachment> findAllIn(List<K8sObject> objects) {
    return objects.stream().flatMap(object -> of(object).stream()).toList();
  }

  private static Optional<PodAttachment> of(K8sObject object) {
    Predicate<Workload> appliesTo = switch (object.kind()) {
      case "Namespace" -> workload -> object.name().equals(workload.object().namespace());
      case "LimitRange", "ResourceQuota" ->
        workload ->
            K8sObject.mayBeSameNamespace(object.namespace(), workload.object().namespace());
      case "NetworkPolicy" -> NetworkPolicy.of(object)::covers;
      case "PersistentVolume" -> new PersistentVolume(object)::matchesPvcTemplateOf;
      case "PodDisruptionBudget" -> DisruptionBudget.of(object)::covers;
      case "Service" -> Service.of(object)::selects;
      case "Plan" -> workload -> object.group().equals("upgrade.cattle.io");
      default -> null;
    };
    return Optional.ofNullable(appliesTo).map(test -> new PodAttachment(object, test));
  }

  /** Returns whether the object selects pods by their labels. */
  public boolean selectsByLabel() {
    return switch (object.kind()) {
      case "NetworkPolicy" -> !NetworkPolicy.of(object).selector().isEmpty();
      case "PodDisruptionBudget" -> !DisruptionBudget.of(object).selector().isEmpty();
      default -> object.hasKind("Service");
    };
  }
}
