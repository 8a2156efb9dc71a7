package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * KK6007: reports a PVC whose access mode does not fit the pods that mount it. A PVC that only
 * Kafka mounts can be {@code ReadWriteOncePod}; a PVC that another pod also mounts cannot.
 */
public final class ReadWriteOnce implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    for (YamlNode claim : workload.claimTemplates()) {
      String name = claim.textAt("metadata", "name");
      List<String> modes = claim.textsAt("spec", "accessModes");
      Optional<Workload> other = findOtherUser(reporter.bundle(), workload, name);
      if (other.isPresent() && modes.contains("ReadWriteOncePod")) {
        reporter
            .at(
                claim.keyLocationOf("spec", "accessModes"),
                "the PVC template \"%s\" of %s is ReadWriteOncePod, but %s also mounts its PVC"
                    .formatted(name, workload.quotedName(), other.get().quotedName()))
            .severity(Severity.ERROR)
            .consequence("the second pod stays Pending, so a backup or restore never runs")
            .related(other.get().podSpecLocation(), "the other pod")
            .help(
                "use ReadWriteOnce. Existing PVCs keep their access mode, so run mvn kafka-k3s:explain -Drule=KK6007 to see how to replace them")
            .edits(ImmutableField.CLAIM_TEMPLATES);
      } else if (other.isEmpty()
          && modes.contains("ReadWriteOnce")
          && !isNodeLocal(reporter.bundle(), claim.textAt("spec", "storageClassName"))) {
        reporter
            .at(
                claim.keyLocationOf("spec", "accessModes"),
                "the PVC template \"%s\" of %s uses ReadWriteOnce, which does not restrict the volume to one pod"
                    .formatted(name, workload.quotedName()))
            .consequence(
                "two pods on the same node can mount the volume at the same time. Only Kafka's lock file then prevents data corruption")
            .help(
                "set accessModes: [ReadWriteOncePod] if the cluster is not deployed yet and the CSI driver supports it");
      }
    }
  }

  /** Returns another workload that mounts a PVC of the template, as backup pods do. */
  private static Optional<Workload> findOtherUser(
      ManifestModel bundle, Workload owner, String template) {
    Pattern claimName =
        Pattern.compile(Pattern.quote(template + "-" + owner.object().name() + "-") + "[0-9]+");
    return bundle.workloads().stream()
        .filter(each -> K8sObject.mayBeSameNamespace(
            each.object().namespace(), owner.object().namespace()))
        .filter(each -> each.volumes().stream()
            .map(volume -> volume.textAt("persistentVolumeClaim", "claimName"))
            .anyMatch(claimName.asMatchPredicate()))
        .findFirst();
  }

  /**
   * Returns whether a storage class is node-local. Such provisioners are not CSI drivers, so they
   * do not support ReadWriteOncePod.
   */
  private static boolean isNodeLocal(ManifestModel bundle, String storageClassName) {
    return !storageClassName.isEmpty()
        && bundle.storageClass(Optional.of(storageClassName)).isNodeLocal();
  }
}
