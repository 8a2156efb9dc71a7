package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * KK1011: reports objects of one Kafka deployment that are in different namespaces. Objects without
 * a namespace are ignored.
 */
public final class NamespaceMismatch implements LintRule {
  private static final Set<String> KINDS_WITH_SELECTOR =
      Set.of("Service", "PodDisruptionBudget", "NetworkPolicy");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    MisplacedObjects misplaced = new MisplacedObjects(bundle);
    for (Workload workload : bundle.kafkaWorkloads()) {
      if (!workload.object().namespace().isEmpty()) {
        checkRelatedObjectNamespaces(
            bundle, workload, relatedObjects(bundle, workload, misplaced), reporter);
      }
    }
  }

  private static void checkRelatedObjectNamespaces(
      ManifestModel bundle, Workload workload, Set<K8sObject> parts, Reporter reporter) {
    Set<String> others = new LinkedHashSet<>();
    String own = workload.object().namespace();
    boolean isDeclared = bundle.set().find("Namespace", "", own).isPresent();
    boolean isAlone = !parts.isEmpty();
    for (K8sObject part : parts) {
      others.add(part.namespace());
      isAlone &= !K8sObject.mayBeSameNamespace(part.namespace(), own);
    }
    Optional<K8sObject> only = findSoleUnusedNamespace(bundle);
    if (!isDeclared && (only.isPresent() || isAlone && others.size() == 1)) {
      String other = only.isPresent() ? only.get().name() : others.iterator().next();
      Reporter.FindingBuilder report = report(workload.object(), own, other, reporter);
      for (K8sObject part : only.isPresent() ? List.of(only.get()) : parts) {
        report.related(part.location(), part.quotedName());
      }
      return;
    }
    for (K8sObject part : parts) {
      if (!K8sObject.mayBeSameNamespace(part.namespace(), own)) {
        Reporter.FindingBuilder report = report(part, part.namespace(), own, reporter)
            .related(workload.object().location(), workload.quotedName());
        if (part.hasKind("PodDisruptionBudget") || part.hasKind("NetworkPolicy")) {
          report.markLatent();
        }
      }
    }
  }

  private static Reporter.FindingBuilder report(
      K8sObject object, String namespace, String other, Reporter reporter) {
    return reporter
        .at(
            object,
            object.keyLocationOf("metadata", "namespace"),
            "%s is in the namespace \"%s\", but the other objects of this Kafka deployment are in \"%s\""
                .formatted(object.quotedName(), namespace, other))
        .consequence(
            "pods can use ConfigMaps, Secrets and service accounts only from their own namespace. Services, PodDisruptionBudgets and NetworkPolicies also select pods only in their own namespace")
        .help(
            "set the same metadata.namespace in all these objects. Do not change the namespace of a running StatefulSet, because its PVCs do not move with it");
  }

  /** Returns the bundle's only Namespace object, if no workload is in that namespace. */
  private static Optional<K8sObject> findSoleUnusedNamespace(ManifestModel bundle) {
    List<K8sObject> namespaces = bundle.set().ofKind("Namespace");
    boolean isUnused = namespaces.size() == 1
        && bundle.workloads().stream()
            .map(workload -> workload.object().namespace())
            .noneMatch(
                used -> K8sObject.mayBeSameNamespace(used, namespaces.get(0).name()));
    return isUnused ? Optional.of(namespaces.get(0)) : Optional.empty();
  }

  /** Returns the objects that a workload refers to or that select its pods, in any namespace. */
  private static Set<K8sObject> relatedObjects(
      ManifestModel bundle, Workload workload, MisplacedObjects misplaced) {
    Set<K8sObject> parts = new LinkedHashSet<>();
    String own = workload.object().namespace();
    for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
      if (!DanglingReference.CLUSTER_SCOPED_KINDS.contains(reference.kind())) {
        bundle
            .set()
            .find(reference.kind(), own, reference.name())
            .or(() -> misplaced.findIntendedObject(reference))
            .ifPresent(parts::add);
      }
    }
    for (K8sObject object : bundle.set().objects()) {
      if (KINDS_WITH_SELECTOR.contains(object.kind())) {
        Selector selector = selectorOf(object);
        if (!selector.isEmpty()
            && workload.isSelectedBy(selector)
            && (K8sObject.mayBeSameNamespace(object.namespace(), own)
                || !selectsPodsInSameNamespace(bundle, object, selector))) {
          parts.add(object);
        }
      }
    }
    return parts;
  }

  /** Returns whether an object's selector matches pods in the object's own namespace. */
  private static boolean selectsPodsInSameNamespace(
      ManifestModel bundle, K8sObject object, Selector selector) {
    return bundle.workloads().stream()
        .filter(each -> K8sObject.mayBeSameNamespace(each.object().namespace(), object.namespace()))
        .anyMatch(each -> each.isSelectedBy(selector));
  }

  private static Selector selectorOf(K8sObject object) {
    return switch (object.kind()) {
      case "Service" -> Selector.ofLabels(object.node().at("spec", "selector"));
      case "NetworkPolicy" -> Selector.of(object.node().at("spec", "podSelector"));
      default -> Selector.of(object.node().at("spec", "selector"));
    };
  }
}
