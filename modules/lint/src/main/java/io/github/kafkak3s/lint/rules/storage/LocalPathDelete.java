package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.LogDirectory.Kind;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.List;
import java.util.Optional;

/**
 * KK6011: reports node-local volumes that hold the only copy of the data and are deleted with their
 * PVC.
 */
public final class LocalPathDelete implements LintRule {
  private static final String DEFAULT_REPLICATION_FACTOR = "default.replication.factor";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    int nodes = bundle.context().schedulableNodes().map(List::size).orElse(0);
    for (KafkaCluster cluster : bundle.clusters()) {
      for (KafkaNode broker : cluster.brokers()) {
        Optional<NodeProperty> factor =
            broker.declaredConfig().findOrDefault(DEFAULT_REPLICATION_FACTOR);
        boolean isSingle =
            broker.declaredConfig().longValue(DEFAULT_REPLICATION_FACTOR).orElse(0L) == 1;
        boolean isOneNode = nodes == 1 && cluster.brokers().size() > 1;
        if (!isSingle && !isOneNode) {
          continue;
        }
        String why =
            isSingle ? DEFAULT_REPLICATION_FACTOR + " is 1" : "all replicas are on one node";
        for (LogDirectory directory : broker.logDirectories()) {
          StorageClass storageClass = bundle.storageClass(directory.storageClass());
          boolean isKnown =
              directory.volume().filter(each -> each.at("spec") != null).isPresent();
          if (directory.isOnPvc()
              && isKnown
              && storageClass.pinsPodToNode()
              && storageClass.hasDeleteReclaimPolicy()) {
            Reporter.FindingBuilder report = reporter
                .at(
                    storageClassLocation(broker, directory),
                    "the storage class \"%s\"%s deletes a volume when its PVC is deleted, and %s"
                        .formatted(
                            storageClass.name(),
                            findStorageClassNameField(directory) == null ? " (by default)" : "",
                            why))
                .consequence(
                    "if the PVC or its namespace is deleted, or the node is lost, all replicas of the records are lost")
                .help(
                    isSingle
                        ? "set persistentVolumeReclaimPolicy: Retain on each PersistentVolume, and back up the records"
                        : "add nodes for the brokers, or set persistentVolumeReclaimPolicy: Retain on each PersistentVolume");
            factor
                .filter(fact -> isSingle && fact.isExplicit())
                .ifPresent(fact -> report.related(fact.keyLocation(), "the replication factor"));
          }
        }
      }
    }
  }

  /**
   * Returns the source location of {@code storageClassName}, or of the PVC if that field is not
   * set.
   */
  private static SourceLocation storageClassLocation(KafkaNode broker, LogDirectory directory) {
    YamlNode written = findStorageClassNameField(directory);
    return written != null
        ? written.location()
        : directory.kind() == Kind.CLAIM_TEMPLATE
            ? broker.workload().object().keyLocationOf("spec", "volumeClaimTemplates")
            : directory.volume().orElseThrow().keyLocationOf("spec");
  }

  private static YamlNode findStorageClassNameField(LogDirectory directory) {
    return directory.volume().orElseThrow().at("spec", "storageClassName");
  }
}
