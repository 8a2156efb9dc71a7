package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;
import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.BackupRepository;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;

/** Validates {@code backup} and {@code restore} against the rest of the cluster. */
record BackupChecks(Cluster cluster, Findings findings) {
  /**
   * The maximum length of a CronJob name. Kubernetes appends 11 characters to the name and uses the
   * result as a label value.
   */
  private static final int MAX_CRON_JOB_NAME_LENGTH = 52;

  void check() {
    if (cluster.backup().isPresent()) {
      Backup backup = cluster.backup().get();
      checkUsersOfDirectory(backup);
      checkRestoreIsPossible(backup);
      checkResources(backup);
      cluster.pools().forEach(this::checkPool);
      cluster.topics().forEach(topic -> checkTopic(topic, backup));
    } else if (cluster.spec().find(KafkaSpec.RESTORE).isPresent()) {
      findings.add(
          MISSING_FIELD,
          cluster.spec().get(KafkaSpec.RESTORE).location(),
          "restore needs the repository in backup",
          "add backup: {repository: …}, with every: never if this cluster only restores");
    }
  }

  /** Rejects pools with different user ids, because only its owner can read a restic file. */
  private void checkUsersOfDirectory(Backup backup) {
    long users = cluster.pools().stream()
        .filter(pool -> pool.has(Role.BROKER))
        .mapToLong(pool -> pool.spec()
            .optionalValue(PoolSpec.RUN_AS_USER)
            .map(Integer::longValue)
            .orElse(cluster.image().kind().userId()))
        .distinct()
        .count();
    if (users > 1 && !(backup.repository() instanceof BackupRepository.Remote)) {
      findings.add(
          WRONG_TYPE,
          backup.spec().get(BackupSpec.REPOSITORY).location(),
          "the brokers run as different users, so they could not read each other's files in this"
              + " directory",
          "use an S3 server or restic's rest-server instead");
    }
  }

  private void checkRestoreIsPossible(Backup backup) {
    if (backup.restoresAutomatically() && !cluster.spec().value(KafkaSpec.BOOTSTRAP)) {
      findings.add(
          WRONG_TYPE,
          backup.spec().get(BackupSpec.WHEN_LOST).location(),
          "a lost cluster cannot restore itself, because bootstrap: false forbids it to start from"
              + " empty disks",
          cluster.release().isAtLeast(Threshold.GUARDED_FORMAT)
              ? "set whenLost: wait, or remove bootstrap: false"
              : "set whenLost: wait, or upgrade to Kafka %s and then remove bootstrap: false"
                  .formatted(Threshold.GUARDED_FORMAT.since()));
    }
    if ((backup.restoresAutomatically() || backup.restore().isPresent())
        && !cluster.defaults().keepsReleasedJar(BundledProgram.BACKUP)
        && !cluster.release().isAtLeast(Threshold.CLEANER_KEEPS_LAST_BATCH)) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().get(KafkaSpec.VERSION).location(),
          ("Kafka %s can drop the last batch of a restored compacted topic, after which its readers"
                  + " never reach the end (KAFKA-17076)")
              .formatted(cluster.release().version()),
          "set version: %s or later. It restores the backups of earlier versions too"
              .formatted(Threshold.CLEANER_KEEPS_LAST_BATCH.since()));
    }
  }

  private void checkResources(Backup backup) {
    backup.resourceRequests().forEach((name, request) -> {
      String limit = backup.resourceLimits(cluster.pools()).getOrDefault(name, request);
      if (Quantity.of(request).compareTo(Quantity.of(limit)) > 0) {
        findings.add(
            WRONG_TYPE,
            backup.spec().get(BackupSpec.RESOURCES).location(),
            "the %s request of the backup pods, %s, is above their limit, %s"
                .formatted(name, request, limit),
            "set both requests.%1$s and limits.%1$s".formatted(name));
      }
    });
  }

  private void checkPool(Pool pool) {
    if (pool.name().matches("backup(-program)?|placement-program|restore")) {
      findings.add(
          INVALID_NAME,
          pool.spec().location(),
          "the pool name \"%s\" is reserved in a cluster with backup".formatted(pool.name()),
          "choose another name");
    }
    if (!pool.has(Role.BROKER)) {
      return;
    }
    String name = Backup.cronJobName(pool.nodes().get(pool.nodes().size() - 1).podName());
    if (name.length() > MAX_CRON_JOB_NAME_LENGTH) {
      findings.add(
          INVALID_NAME,
          pool.spec().location(),
          "the CronJob would be named \"%s\", which has %s characters, but the limit is %s"
              .formatted(name, name.length(), MAX_CRON_JOB_NAME_LENGTH),
          "choose a shorter name; names are never truncated");
    }
    if (pool.storage().directory().equals(".")) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().get(KafkaSpec.BACKUP).location(),
          ("backup needs a directory next to the log directory, but the pool %s has logDir: \".\":"
                  + " Kafka would not start with that directory among its partitions")
              .formatted(pool.name()),
          "remove backup until these brokers are replaced by a pool without logDir");
    }
  }

  private void checkTopic(Topic topic, Backup backup) {
    if (TieredTopicChecks.isTiered(topic.config())
        && backup.isScheduled()
        && !backup.spec().excludes(topic.name())) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().value(KafkaSpec.TOPICS).get(topic.name()).location(),
          "\"%s\" has tiered storage, so a backup of the disks would miss its older records"
              .formatted(topic.name()),
          "add it to backup.exclude");
    }
    if (topic.isAbsent()
        && backup
            .restore()
            .filter(each -> each.restoredNamesByTopic().containsValue(topic.name()))
            .isPresent()) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().value(KafkaSpec.TOPICS).get(topic.name()).location(),
          "\"%s\" has state: absent, so it would be deleted right after its restore"
              .formatted(topic.name()),
          "remove state: absent");
    }
  }
}
