package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;

/**
 * KK6001: reports a PVC without a storage class. The default class differs between Kubernetes
 * clusters.
 */
public final class ImplicitStorageClass implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    StorageClass implied = reporter.bundle().storageClass(Optional.empty());
    if (!implied.name().equals(StorageClass.K3S_DEFAULT)) {
      return;
    }
    K8sObject object = workload.object();
    for (YamlNode claim : workload.claimTemplates()) {
      if (claim.at("spec", "storageClassName") == null) {
        reportMissingStorageClass(
            reporter,
            object.keyLocationOf("spec", "volumeClaimTemplates"),
            claim.textAt("metadata", "name"),
            object);
      }
    }
    reporter.bundle().nodesOf(workload).stream()
        .flatMap(node -> node.logDirectories().stream())
        .filter(directory -> directory.kind() == LogDirectory.Kind.CLAIM)
        .flatMap(directory -> directory.volume().stream())
        .filter(claim -> claim.at("spec") != null)
        .filter(claim -> claim.at("spec", "storageClassName") == null)
        .filter(claim -> claim.at("spec", "volumeName") == null)
        .findFirst()
        .ifPresent(claim -> reportMissingStorageClass(
            reporter, claim.keyLocationOf("spec"), claim.textAt("metadata", "name"), object));
  }

  private static void reportMissingStorageClass(
      Reporter reporter, SourceLocation location, String claim, K8sObject object) {
    reporter
        .at(
            location,
            "the PVC \"%s\" of %s has no storageClassName".formatted(claim, object.quotedName()))
        .consequence(
            "K3s uses its default class, local-path. Such a volume is a directory on one node that has no size limit and is deleted with the PVC")
        .help(
            "for a new cluster, set storageClassName, preferably to a class with reclaimPolicy: Retain. For an existing cluster, leave it unset, because the class of a PVC or PVC template is immutable");
  }
}
