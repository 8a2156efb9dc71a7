package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.kubectl.Background;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A committed backup CronJob or restore Job, with the report that its last run wrote to the
 * broker's volume. The report outlives the Job's pod, which has usually been deleted already.
 *
 * @param command {@code backup} or {@code restore}
 * @param reportQuery the fields of the report; empty if there is no report or the broker is down
 */
record BackupJob(
    K8sObject object, String command, CompletableFuture<Map<String, String>> reportQuery) {
  static final String LABEL = "kafka-k3s/backup";

  /**
   * Finds the backup CronJobs and restore Jobs in the committed manifests, and starts fetching
   * their reports in the background.
   */
  static List<BackupJob> findAll(StatusContext context) {
    return context.committed().bundle().workloads().stream()
        .filter(workload -> workload.podLabels(0).containsKey(LABEL))
        .flatMap(workload -> of(workload, context).stream())
        .toList();
  }

  /**
   * Creates a backup job from a workload's container arguments: the command, the settings, the
   * broker's pod name and the broker's disks.
   */
  private static Optional<BackupJob> of(Workload workload, StatusContext context) {
    List<String> arguments = workload.podSpec().itemsAt("containers", "0", "args").stream()
        .map(argument -> argument.textAt())
        .toList();
    if (arguments.size() < 4) {
      return Optional.empty();
    }
    String command = arguments.get(0);
    String volume = arguments.get(3).split("=", 2)[0];
    String file = volume + "/kafka-k3s-backup/" + command + ".report";
    return Optional.of(new BackupJob(
        workload.object(),
        command,
        Background.run(() -> PropertiesText.parse(
                context.queries().backupReport(arguments.get(2), file).text())
            .toMap())));
  }

  boolean isRestore() {
    return command.equals("restore");
  }

  /** Returns a field of the report, or an empty string. */
  String reportField(String field) {
    return reportQuery.join().getOrDefault(field, "");
  }

  /**
   * Returns the state of the last run, or an empty string if the report belongs to a different
   * restore.
   */
  String lastRunState() {
    String id = object.annotations().getOrDefault("kafka-k3s/restore-id", "");
    return reportField("restoreId").equals(id) ? reportField("state") : "";
  }

  /** Returns the restore points of the whole cluster, as of this broker's last backup. */
  Stream<Instant> restorePoints() {
    return Stream.of(reportField("restorePoints").split(" ", -1))
        .flatMap(each -> Timestamps.parse(each).stream());
  }

  /** Returns why a pod of this Job cannot start, such as a missing Secret or image. */
  Stream<String> podStartErrors(LiveObjects live) {
    return live.pods().stream()
        .filter(pod -> pod.object().labels().containsKey(LABEL))
        .filter(pod -> pod.name().startsWith(object.name() + "-") && pod.phase().equals("Pending"))
        .flatMap(pod -> Stream.concat(
            pod.containers().stream().map(ContainerState::waitingMessage),
            live.findLatestEvent(pod.object(), "FailedScheduling", "FailedMount").stream()
                .map(Event::message)))
        .filter(message -> !message.isBlank());
  }
}
