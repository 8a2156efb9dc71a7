package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;

/**
 * KK6007: reports {@code ReadWriteOnce} PVCs, which several pods on the same node can mount at
 * once.
 */
public final class ReadWriteOnce implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    for (YamlNode claim : workload.claimTemplates()) {
      if (!isNodeLocal(reporter.bundle(), claim.textAt("spec", "storageClassName"))
          && claim.textsAt("spec", "accessModes").contains("ReadWriteOnce")) {
        reporter
            .at(
                claim.keyLocationOf("spec", "accessModes"),
                "the claim %s of %s is ReadWriteOnce"
                    .formatted(claim.textAt("metadata", "name"), workload.displayName()))
            .consequence("two pods on the same node can mount it; only Kafka's lock file prevents "
                + "corruption")
            .help("set accessModes: [ReadWriteOncePod] if the CSI driver supports it");
      }
    }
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
