package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.BackupRepository;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.RestoreSpec;
import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The backup settings of a cluster whose kafka.yaml has {@code backup}. */
public record Backup(KafkaFile file) {
  /** The key of the further ConfigMaps that hold the settings of very many topics. */
  public static final String SETTINGS_PART_KEY = "topics.properties";

  private static final int ID_LENGTH = 12;
  private static final int MIN_HEAP_MEBIBYTES = 64;

  public BackupSpec spec() {
    return file.spec().value(KafkaSpec.BACKUP);
  }

  public BackupRepository repository() {
    return spec().value(BackupSpec.REPOSITORY);
  }

  /** Returns whether the cluster makes backups, instead of only restoring from the repository. */
  public boolean isScheduled() {
    return spec().interval().isPresent();
  }

  /** Returns whether a new, empty cluster restores the latest backup without a commit. */
  public boolean restoresAutomatically() {
    return isScheduled() && spec().value(BackupSpec.WHEN_LOST) == BackupSpec.WhenLost.RESTORE;
  }

  public Optional<RestoreSpec> restore() {
    return file.spec().optionalValue(KafkaSpec.RESTORE);
  }

  /**
   * Returns the restic tag of this cluster's snapshots. Do not change the tag's format, because
   * existing backups are found by it.
   */
  public String clusterTag() {
    return tagOf(file.environment());
  }

  /**
   * Returns the tags that the file's other environments would have with this namespace and name.
   */
  public List<String> siblingTags() {
    return file.environmentNames().stream()
        .filter(name -> !name.equals(file.environment()))
        .sorted()
        .map(this::tagOf)
        .toList();
  }

  private String tagOf(String environment) {
    return file.metadata().effectiveNamespace() + "/" + file.name()
        + (environment.isEmpty() ? "" : "/" + environment);
  }

  public String sourceClusterTag() {
    return restore()
        .flatMap(restore -> restore.optionalValue(RestoreSpec.FROM))
        .orElse(clusterTag());
  }

  /**
   * Returns the id under which the progress of the restore is recorded. The id depends only on the
   * source cluster, the point in time and the selected topics. A restore therefore resumes after
   * the user corrects any other setting, such as the retention time.
   */
  public Optional<String> restoreId() {
    return restore()
        .map(restore -> new Checksum()
            .add(sourceClusterTag() + " " + restore.value(RestoreSpec.BEFORE) + " "
                + restore.restoredNamesByTopic())
            .toHexAndReset()
            .substring(0, ID_LENGTH));
  }

  /** Returns the name of the CronJob that backs up the broker in the given pod. */
  public static String cronJobName(String pod) {
    return pod + "-backup";
  }

  public Map<String, String> resourceRequests() {
    return mergeWithDefaults(
        Map.of("cpu", "100m", "memory", "256Mi"),
        spec().value(BackupSpec.RESOURCES).value(BackupSpec.Resources.REQUESTS));
  }

  /**
   * Returns the resource limits of the backup pods. If a pool has a CPU limit, they get one too,
   * because the namespace may have a ResourceQuota that rejects containers without it.
   */
  public Map<String, String> resourceLimits(List<Pool> pools) {
    return mergeWithDefaults(
        Pool.helperLimits(pools, "1", "1Gi"),
        spec().value(BackupSpec.RESOURCES).value(BackupSpec.Resources.LIMITS));
  }

  /** Returns the heap of {@code backup.jar}. The rest of the memory limit is left for restic. */
  public long heapMebibytes(List<Pool> pools) {
    long limit = Quantity.of(resourceLimits(pools).get("memory")).mebibytes();
    return Math.max(MIN_HEAP_MEBIBYTES, limit / 4);
  }

  private static Map<String, String> mergeWithDefaults(
      Map<String, String> defaults, Map<String, Located<Quantity>> overrides) {
    Map<String, String> amounts = new TreeMap<>(defaults);
    overrides.forEach((name, amount) -> amounts.put(name, amount.value().toCanonicalForm()));
    return amounts;
  }
}
