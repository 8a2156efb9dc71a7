package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.yaml.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Renders the objects for backup and restore: a backup CronJob for each broker, CronJobs that prune
 * and verify the repository, the Job that looks for the backups of a lost cluster, the Jobs that
 * restore, and the alerting rules.
 *
 * <p>Jobs that mount a broker's PVC are deleted soon after they finish, because even a finished pod
 * blocks the deletion of its PVC.
 */
record BackupRenderer(Cluster cluster, Backup backup) {
  private static final int BACKUP_TTL_SECONDS = 60;
  private static final int RESTORE_TTL_SECONDS = 300;
  private static final int CHECK_RETRIES = 1_000_000;

  /**
   * The deadline of every Job except the check. It limits how long a stuck pod can hold a broker's
   * PVC, and how long its hard links can keep deleted segments on the disk. A restore that takes
   * longer resumes in its next Job.
   */
  private static final long DEADLINE_SECONDS = Duration.ofHours(12).toSeconds();

  /** The 52 characters of a CronJob's name, less a hyphen and the hash. */
  private static final int MAX_NAME_LENGTH_BEFORE_HASH = 41;

  /** The exit code with which {@code backup.jar} reports an error that a retry cannot fix. */
  private static final int PERMANENT_FAILURE_EXIT_CODE = 2;

  /**
   * Renders the objects of {@code spec.backup}.
   *
   * @param add a callback that adds an object to the bundle
   * @param addWithHashedName a callback that adds an object under a name that includes a hash of
   *     its content, and returns that name
   */
  void render(Consumer<HasMetadata> add, Function<HasMetadata, String> addWithHashedName) {
    BackupSettingsRenderer settings = new BackupSettingsRenderer(cluster, backup);
    add.accept(JarConfigMapRenderer.render(cluster, BundledProgram.BACKUP));
    JarConfigMapRenderer.renderAdditional(cluster, BundledProgram.BACKUP).forEach(add);
    if (backup.isScheduled()) {
      Duration interval = backup.spec().interval().orElseThrow();
      List<ConfigMap> maps = settings.renderBackupConfigMaps();
      List<String> names = maps.stream().map(map -> map.getMetadata().getName()).toList();
      maps.forEach(add);
      cluster.brokers().forEach(broker -> add.accept(renderBackupCronJob(broker, interval, names)));
      // Suspend pruning during a restore, so that the backups that it needs do not expire.
      add.accept(renderNightlyCronJob("prune", "47 3", backup.restore().isPresent(), names));
      add.accept(renderNightlyCronJob("verify", "37 5", false, names));
      if (!isClusterStopped()) {
        var unused = addWithHashedName.apply(renderCheckJob(names));
      }
      if (backup.restoresAutomatically()) {
        addRecoverCronJob(renderRecoverCronJob(names), add, addWithHashedName);
      }
      if (cluster
          .metrics()
          .filter(each -> each.spec().value(MetricsSpec.ALERTS))
          .isPresent()) {
        add.accept(renderAlerts(interval));
      }
    }
  }

  /**
   * Adds the recovery CronJob. A Job keeps the template that it was created with, and blocks later
   * runs. Without the restarter, the CronJob therefore gets a hashed name, so that a commit that
   * fixes the template deletes the CronJob together with that Job.
   */
  private void addRecoverCronJob(
      HasMetadata cronJob,
      Consumer<HasMetadata> add,
      Function<HasMetadata, String> addWithHashedName) {
    if (cluster.restarterDeletesStuckJobs()
        || cronJob.getMetadata().getName().length() > MAX_NAME_LENGTH_BEFORE_HASH) {
      add.accept(cronJob);
    } else {
      var unused = addWithHashedName.apply(cronJob);
    }
  }

  /** Renders the objects of {@code spec.restore}, if it is set. */
  void renderRestore(Function<HasMetadata, String> addWithHashedName) {
    BackupSettingsRenderer settings = new BackupSettingsRenderer(cluster, backup);
    if (backup.restore().isPresent() && !isClusterStopped()) {
      List<String> names = settings.renderRestoreConfigMaps(backup.restore().get()).stream()
          .map(addWithHashedName)
          .toList();
      var unused = addWithHashedName.apply(renderRestoreJob(names));
    }
  }

  /**
   * Renders a broker's backup CronJob. All brokers have the same schedule, so that their backups
   * form one restore point.
   */
  private HasMetadata renderBackupCronJob(
      ClusterNode broker, Duration interval, List<String> settings) {
    String schedule = interval.toHours() == 0
        ? "0-59/%s * * * *".formatted(interval.toMinutes())
        : "0 0-23/%s * * *".formatted(interval.toHours());
    PodSpec pod =
        new BackupPod(cluster, backup, "backup", settings).buildColocatedWithBroker(broker);
    // Restart the container on failure, so that it removes the hard links that a killed container
    // left behind. The program retries by itself, and a restarted container keeps the first error.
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
   * Renders a CronJob that maintains the repository.
   *
   * @param time the minute and the hour, in UTC
   */
  private HasMetadata renderNightlyCronJob(
      String command, String time, boolean isSuspended, List<String> settings) {
    PodSpec pod = new BackupPod(cluster, backup, command, settings).buildKafkaClient();
    pod.setRestartPolicy("Never");
    Map<String, Object> job = renderJobSpec(pod, 1);
    job.put("activeDeadlineSeconds", DEADLINE_SECONDS);
    return renderCronJob(
        cluster.name() + "-" + command, time + " * * *", isSuspended || isClusterStopped(), job);
  }

  /**
   * Renders the Job that looks for the backups of a lost cluster. A new cluster gets no topics or
   * users before that, so the Job never gives up. It has no TTL, because Argo CD and Flux would
   * recreate it.
   */
  private HasMetadata renderCheckJob(List<String> settings) {
    PodSpec pod = new BackupPod(cluster, backup, "check", settings).buildKafkaClient();
    pod.setRestartPolicy("OnFailure");
    ObjectMeta metadata = Labels.createMetadata(cluster, cluster.name() + "-check");
    // The Job's name includes a hash of this annotation, so the Job runs again when its result may
    // differ.
    String inputs = BackupPod.resticRepository(backup.repository()) + " " + backup.clusterTag()
        + backup
            .spec()
            .optionalValue(BackupSpec.START_OVER)
            .map(time -> " " + time)
            .orElse("");
    metadata.getAnnotations().put("kafka-k3s/checks", inputs);
    return renderJob(metadata, renderJobSpec(pod, CHECK_RETRIES));
  }

  /**
   * Renders the CronJob that restores the latest backup into an empty cluster, and does nothing in
   * any other cluster. A single Job would miss volumes that are lost later, and its finished pod
   * would block the deletion of the broker's PVC.
   */
  private HasMetadata renderRecoverCronJob(List<String> settings) {
    Map<String, Object> job = renderRestoreJobSpec("recover", settings, 0);
    job.put("ttlSecondsAfterFinished", BACKUP_TTL_SECONDS);
    return renderCronJob(cluster.name() + "-recover", "2-59/5 * * * *", isClusterStopped(), job);
  }

  private Map<String, Object> renderRestoreJobSpec(
      String command, List<String> settings, int retries) {
    PodSpec pod = new BackupPod(cluster, backup, command, settings)
        .buildColocatedWithBroker(cluster.brokers().get(0));
    pod.setRestartPolicy("Never");
    Map<String, Object> job = renderJobSpec(pod, retries);
    job.put("activeDeadlineSeconds", DEADLINE_SECONDS);
    return job;
  }

  private HasMetadata renderRestoreJob(List<String> settings) {
    Map<String, Object> job = renderRestoreJobSpec("restore", settings, 6);
    job.put(
        "podFailurePolicy",
        PodFailurePolicy.failOnExitCode("restore", PERMANENT_FAILURE_EXIT_CODE));
    job.put("ttlSecondsAfterFinished", RESTORE_TTL_SECONDS);
    ObjectMeta metadata = Labels.createMetadata(cluster, cluster.name() + "-restore");
    metadata.getAnnotations().put("kafka-k3s/restore-id", backup.restoreId().orElseThrow());
    return renderJob(metadata, job);
  }

  private HasMetadata renderJob(ObjectMeta metadata, Map<String, Object> job) {
    // An overlay can change the immutable template without changing the hash in the Job's name.
    metadata.getAnnotations().put("kustomize.toolkit.fluxcd.io/force", "enabled");
    metadata.getLabels().putAll(jobLabels());
    return new GenericObject("batch/v1", "Job", metadata, job);
  }

  private Map<String, Object> renderJobSpec(PodSpec pod, int retries) {
    return Json.object(
        "backoffLimit",
        retries,
        "template",
        PodTemplateRenderer.createPodTemplate(cluster, jobLabels(), Map.of(), pod));
  }

  private HasMetadata renderCronJob(
      String name, String schedule, boolean isSuspended, Map<String, Object> job) {
    Map<String, Object> template = Json.object("spec", job);
    template.put("metadata", Map.of("labels", jobLabels()));
    Map<String, Object> spec = Json.object(
        "schedule",
        schedule,
        "timeZone",
        // Unlike Etc/UTC, this name works on a K3s server without a time zone database.
        "UTC",
        "suspend",
        isSuspended,
        "concurrencyPolicy",
        "Forbid",
        "successfulJobsHistoryLimit",
        1,
        "jobTemplate",
        template);
    return new GenericObject("batch/v1", "CronJob", Labels.createMetadata(cluster, name), spec);
  }

  private HasMetadata renderAlerts(Duration interval) {
    List<String> cronJobs = cluster.brokers().stream()
        .map(broker -> Backup.cronJobName(broker.podName()))
        .toList();
    String rules = MonitoringRenderer.readTemplate(cluster, "backup-alerts.yaml")
        .replace("@verify@", cluster.name() + "-verify")
        .replace("@namespace@", cluster.namespace())
        .replace("@backups@", String.join("|", cronJobs))
        .replace("@prune@", cluster.name() + "-prune")
        .replace("@seconds@", Long.toString(2 * interval.toSeconds()));
    return GenericObject.createCustomResource(
        "monitoring.coreos.com/v1",
        "PrometheusRule",
        Labels.createMetadata(cluster, cluster.name() + "-backup"),
        MonitoringRenderer.parseAlerts(rules, cluster));
  }

  private Map<String, String> jobLabels() {
    return Labels.helperPodLabels(cluster, Labels.BACKUP_LABEL);
  }

  private boolean isClusterStopped() {
    return cluster.spec().value(KafkaSpec.STOPPED);
  }
}
