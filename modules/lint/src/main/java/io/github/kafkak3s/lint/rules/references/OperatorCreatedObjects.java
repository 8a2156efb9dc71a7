package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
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
      if (!ApiGroups.isBuiltIn(object.group())) {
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
      String group = object.group();
      // Ignore KEDA objects other than ScaledJob, which is the only KEDA kind that creates pods.
      boolean isScaling = group.equals("keda.sh") && !object.hasKind("ScaledJob");
      if (!ApiGroups.isBuiltIn(group) && !ApiGroups.makesNoPods(group) && !isScaling) {
        return true;
      }
    }
    return !reporter.hasAllObjectsOfKind("Pod");
  }
}
