package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashSet;
import java.util.Set;

/** Infers which objects operators may create from the custom resources in a bundle. */
final class OperatorCreatedObjects {
  private OperatorCreatedObjects() {}

  /**
   * Returns the possible names of objects that are created outside the manifests. The result
   * includes every string in a custom resource (such as a SealedSecret, ExternalSecret or
   * Certificate). It also includes the names of objects that are copied between namespaces, and of
   * generated objects whose content is unknown.
   */
  static Set<String> possibleNames(ManifestModel bundle) {
    Set<String> texts = new HashSet<>();
    for (K8sObject object : bundle.set().objects()) {
      if (isOperatorResource(object, bundle)) {
        for (YamlScalar scalar : object.node().scalarsAt()) {
          texts.add(scalar.text());
        }
      } else if (object.isReplicatedByController()) {
        texts.add(object.name());
      }
    }
    bundle
        .set()
        .kustomizeOutcome()
        .objectsWithUnknownKeys()
        .forEach(generated -> texts.add(generated.name()));
    return texts;
  }

  /** Returns whether the cluster may have pods that the bundle does not define. */
  static boolean mayCreatePods(Reporter reporter) {
    for (K8sObject object : reporter.bundle().set().objects()) {
      // Ignore KEDA objects other than ScaledJob, which is the only KEDA kind that creates pods.
      boolean isScaling = object.group().equals("keda.sh") && !object.hasKind("ScaledJob");
      if (mayCreatePods(object, reporter.bundle()) && !isScaling) {
        return true;
      }
    }
    return !reporter.hasAllObjectsOfKind("Pod");
  }

  /** Returns whether an operator may create pods from an object. KK1015 reports such objects. */
  static boolean mayCreatePods(K8sObject object, ManifestModel bundle) {
    return isOperatorResource(object, bundle) && !ApiGroups.makesNoPods(object.group());
  }

  /**
   * Returns whether an object is a custom resource that does more than point to other manifests.
   */
  private static boolean isOperatorResource(K8sObject object, ManifestModel bundle) {
    if (GitOpsDeployer.isGitOpsConfiguration(object)) {
      return bundle.workloads().stream()
          .anyMatch(
              workload -> GitOpsDeployer.mayInstallChartIn(workload.object().namespace(), object));
    }
    return !ApiGroups.isBuiltIn(object.group());
  }
}
