package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.model.BackupJob;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.List;
import java.util.Optional;

/** Adds the backups to the advice for other problems. All results are empty without backups. */
public record BackupAdvice(StatusContext context) {
  /** Returns the advice for a cluster whose namespace or disks may be lost. */
  Optional<String> forLostCluster() {
    if (!runs("backup")) {
      return Optional.empty();
    }
    String condition = "if this cluster had records and its disks are lost, ";
    String page = "docs/backup.md, \"Restore a lost cluster\"";
    return Optional.of(
        runs("recover")
            ? condition
                + "apply the manifests and the original Secrets again. The cluster then restores"
                + " its latest backup by itself. See " + page
            : condition + "restore it from its backups. Follow " + page);
  }

  /** Returns the advice for partitions that have lost their last replica. */
  public Optional<String> forLostRecords() {
    return Optional.of("to get the records back as of the last backup, follow docs/backup.md,"
            + " \"Restore lost partitions\"")
        .filter(advice -> runs("backup"));
  }

  /** Returns the advice for a missing Secret, if it is the backup password. */
  public Optional<String> forSecret(String name) {
    return Optional.of(
            "create the Secret from your saved copy, because a new password cannot decrypt"
                + " existing backups. Only if the cluster has no backups, create a new password"
                + " with mvn kafka-k3s:secrets")
        .filter(advice -> name.endsWith("-backup-password") && !workloads().isEmpty());
  }

  private boolean runs(String command) {
    return workloads().stream()
        .anyMatch(each -> each.podSpec().textAt("containers", "0", "args", "0").equals(command));
  }

  private List<Workload> workloads() {
    return context.committed().bundle().workloads().stream()
        .filter(each -> each.podLabels(0).containsKey(BackupJob.LABEL))
        .toList();
  }
}
