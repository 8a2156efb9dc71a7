package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.core.yaml.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Renders the objects for backup and restore: a backup CronJob for each broker, a CronJob that
 * prunes the repository, the alerting rules and the restore Job.
 *
 * <p>Jobs that mount a broker's PVC are deleted soon after they finish, because even a finished pod
 * blocks the deletion of its PVC.
 */
record BackupRenderer(Cluster cluster, Backup backup) {
  private static final int BACKUP_TTL_SECONDS = 60;
  private static final int RESTORE_TTL_SECONDS = 300;

  /**
   * The deadline of a backup Job. It limits how long the hard links of a stuck backup can keep
   * deleted segments on the disk.
   */
  private static final long DEADLINE_SECONDS = Duration.ofHours(12).toSeconds();

  /** The exit code with which {@code backup.jar} reports an error that a retry cannot fix. */
  private static final int PERMANENT_FAILURE_EXIT_CODE = 2;

  /**
   * Renders all backup and restore objects.
   *
   * @param add a callback that adds an object to the bundle
   * @param addWithHashedName a callback that adds an object under a name that includes a hash of
   *     its content, and returns that name
   */
  void render(Consumer<HasMetadata> add, Function<HasMetadata, String> addWithHashedName) {
    BackupSettingsRenderer settings = new BackupSettingsRenderer(cluster, backup);
    add.accept(JarConfigMapRenderer.render(cluster, BundledProgram.BACKUP));
    if (backup.spec().interval().isPresent()) {
      Duration interval = backup.spec().interval().get();
      HasMetadata configMap = settings.renderBackupConfigMap();
      String name = configMap.getMetadata().getName();
      add.accept(configMap);
      cluster.brokers().forEach(broker -> add.accept(renderBackupCronJob(broker, interval, name)));
      add.accept(renderPruneCronJob(name));
      if (cluster
          .metrics()
          .filter(each -> each.spec().value(MetricsSpec.ALERTS))
          .isPresent()) {
        add.accept(renderAlerts(interval));
      }
    }
    if (backup.restore().isPresent() && !isClusterStopped()) {
      String name = addWithHashedName.apply(
          settings.renderRestoreConfigMap(backup.restore().get()));
      var unused = addWithHashedName.apply(renderRestoreJob(name));
    }
  }

  /**
   * Renders a broker's backup CronJob. The brokers' schedules are staggered, so that by the time a
   * broker is backed up, other brokers have already uploaded most of the same data.
   */
  private HasMetadata renderBackupCronJob(ClusterNode broker, Duration interval, String settings) {
    long minutes = interval.toMinutes();
    long offset =
        minutes * cluster.brokers().indexOf(broker) / cluster.brokers().size();
    String schedule = minutes < 60
        ? "%s-59/%s * * * *".formatted(offset, minutes)
        : "%s %s-23/%s * * *".formatted(offset % 60, offset / 60, minutes / 60);
    PodSpec pod = new BackupPod(cluster, backup, "backup", settings)
        .buildColocatedWithBroker(poolOf(broker), broker);
    // Restart the container on failure, so that it removes the hard links that a killed container
    // left behind.
    pod.setRestartPolicy("OnFailure");
    Map<String, Object> job = renderJobSpec(pod, 2);
    job.put("activeDeadlineSeconds", DEADLINE_SECONDS);
    job.put("ttlSecondsAfterFinished", BACKUP_TTL_SECONDS);
    HasMetadata cronJob =
        renderCronJob(Backup.cronJobName(broker.podName()), schedule, isClusterStopped(), job);
    cronJob.getMetadata().getAnnotations().put("kafka-k3s/backup-interval", interval.toString());
    return cronJob;
  }

  /**
   * Renders the CronJob that prunes old backups. It is suspended during a restore, so that the
   * first backups of a new cluster do not expire the backups that the restore needs.
   */
  private HasMetadata renderPruneCronJob(String settings) {
    PodSpec pod = new BackupPod(cluster, backup, "prune", settings).buildWithoutBrokerVolumes();
    pod.setRestartPolicy("Never");
    Map<String, Object> job = renderJobSpec(pod, 1);
    job.put("activeDeadlineSeconds", DEADLINE_SECONDS);
    boolean isSuspended = isClusterStopped() || backup.restore().isPresent();
    return renderCronJob(cluster.name() + "-prune", "47 3 * * *", isSuspended, job);
  }

  private HasMetadata renderRestoreJob(String settings) {
    ClusterNode broker = cluster.brokers().get(0);
    PodSpec pod = new BackupPod(cluster, backup, "restore", settings)
        .buildColocatedWithBroker(poolOf(broker), broker);
    pod.setRestartPolicy("Never");
    Map<String, Object> job = renderJobSpec(pod, 6);
    job.put(
        "podFailurePolicy",
        PodFailurePolicy.failOnExitCode("restore", PERMANENT_FAILURE_EXIT_CODE));
    job.put("ttlSecondsAfterFinished", RESTORE_TTL_SECONDS);
    ObjectMeta metadata = Labels.createMetadata(cluster, cluster.name() + "-restore");
    metadata.getAnnotations().put("kafka-k3s/restore-id", backup.restoreId().orElseThrow());
    return new GenericObject("batch/v1", "Job", metadata, job);
  }

  private Map<String, Object> renderJobSpec(PodSpec pod, int retries) {
    return Json.object(
        "backoffLimit",
        retries,
        "template",
        PodTemplateRenderer.createPodTemplate(
            Labels.helperPodLabels(cluster, Labels.BACKUP_LABEL), Map.of(), pod));
  }

  private HasMetadata renderCronJob(
      String name, String schedule, boolean isSuspended, Map<String, Object> job) {
    Map<String, Object> spec = Json.object(
        "schedule",
        schedule,
        "timeZone",
        "Etc/UTC",
        "suspend",
        isSuspended,
        "concurrencyPolicy",
        "Forbid",
        "successfulJobsHistoryLimit",
        1,
        "jobTemplate",
        Map.of("spec", job));
    return new GenericObject("batch/v1", "CronJob", Labels.createMetadata(cluster, name), spec);
  }

  private HasMetadata renderAlerts(Duration interval) {
    List<String> cronJobs = cluster.brokers().stream()
        .map(broker -> Backup.cronJobName(broker.podName()))
        .toList();
    String rules = MonitoringRenderer.fillPlaceholders(
            MonitoringRenderer.readTemplate("backup-alerts.yaml"), cluster)
        .replace("@namespace@", cluster.namespace())
        .replace("@backups@", String.join("|", cronJobs))
        .replace("@prune@", cluster.name() + "-prune")
        .replace("@seconds@", Long.toString(2 * interval.toSeconds()));
    return GenericObject.createCustomResource(
        "monitoring.coreos.com/v1",
        "PrometheusRule",
        Labels.createMetadata(cluster, cluster.name() + "-backup"),
        GenericObject.parseSpec(rules));
  }

  private Pool poolOf(ClusterNode broker) {
    return cluster.pools().stream()
        .filter(pool -> pool.nodes().contains(broker))
        .findFirst()
        .orElseThrow();
  }

  private boolean isClusterStopped() {
    return cluster.spec().value(KafkaSpec.STOPPED);
  }
}
