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
import java.util.Optional;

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
          "spec.restore needs a backup repository to read from, but spec.backup is missing",
          "add \"backup: {repository: …}\" to spec. If this cluster should only restore "
              + "and never write backups, also set backup.every to \"never\"");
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
          "the broker pools have different runAsUser values, so they could not read each "
              + "other's backup files in this shared directory",
          "set backup.repository to an S3 server or to restic's rest-server instead");
    }
  }

  private void checkRestoreIsPossible(Backup backup) {
    if (backup.restoresAutomatically()
        && !cluster.spec().value(KafkaSpec.BOOTSTRAP)
        && !cluster.needsAgentToStayBootstrapping()) {
      findings.add(
          WRONG_TYPE,
          backup.spec().get(BackupSpec.WHEN_LOST).location(),
          "\"whenLost: restore\" cannot be combined with \"bootstrap: false\". After the "
              + "loss of all disks, the cluster must start from empty disks to restore a "
              + "backup, which \"bootstrap: false\" forbids",
          cluster.release().isAtLeast(Threshold.GUARDED_FORMAT)
              ? "set \"whenLost: wait\", or remove \"bootstrap: false\""
              : "set \"whenLost: wait\", or upgrade to Kafka %s and then remove \"bootstrap: false\""
                  .formatted(Threshold.GUARDED_FORMAT.since()));
    }
    Optional<Threshold> unmet = cluster
        .defaults()
        .restoreThreshold()
        .filter(oldest -> !cluster.release().isAtLeast(oldest));
    if ((backup.restoresAutomatically() || backup.restore().isPresent()) && unmet.isPresent()) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().get(KafkaSpec.VERSION).location(),
          ("Kafka %s can drop the last batch of a restored compacted topic (KAFKA-17076). "
                  + "Consumers then never reach the end offset of that topic")
              .formatted(cluster.release().version()),
          "set spec.version to %s or later. That version can also restore backups that earlier versions made"
              .formatted(unmet.get().since()));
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
            ("set both requests.%1$s and limits.%1$s in spec.backup.resources, with the request no"
                    + " higher than the limit")
                .formatted(name));
      }
    });
  }

  private void checkPool(Pool pool) {
    if (pool.name().matches("backup(-program)?|placement-program|restore")) {
      findings.add(
          INVALID_NAME,
          pool.spec().location(),
          "the pool name \"%s\" is reserved when spec.backup is set".formatted(pool.name()),
          "rename the node pool");
    }
    if (!pool.has(Role.BROKER)) {
      return;
    }
    String name = Backup.cronJobName(pool.nodes().get(pool.nodes().size() - 1).podName());
    if (name.length() > MAX_CRON_JOB_NAME_LENGTH) {
      findings.add(
          INVALID_NAME,
          pool.spec().location(),
          "the backup CronJob would be named \"%s\", which has %s characters, but the limit is %s"
              .formatted(name, name.length(), MAX_CRON_JOB_NAME_LENGTH),
          "shorten metadata.name or the name of the node pool");
    }
    if (pool.storage().directory().equals(".")) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().get(KafkaSpec.BACKUP).location(),
          ("backups need a working directory next to Kafka's log directory, but the pool "
                  + "\"%s\" uses the whole volume as its log directory (logDir: \".\"). Kafka does"
                  + " not start if its log directory contains a directory that is not a partition")
              .formatted(pool.name()),
          "remove spec.backup until you have replaced these brokers with a pool that does not "
              + "set logDir. Until then, the cluster has no backups");
    }
  }

  private void checkTopic(Topic topic, Backup backup) {
    if (TieredTopicChecks.isTiered(topic.config())
        && backup.isScheduled()
        && !backup.spec().excludes(topic.name())) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().value(KafkaSpec.TOPICS).get(topic.name()).location(),
          ("topic \"%s\" uses tiered storage, so a backup of the broker disks would miss its "
                  + "older records")
              .formatted(topic.name()),
          "add the topic to spec.backup.exclude");
    }
    if (topic.isAbsent()
        && backup
            .restore()
            .filter(each -> each.restoredNamesByTopic().containsValue(topic.name()))
            .isPresent()) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().value(KafkaSpec.TOPICS).get(topic.name()).location(),
          "topic \"%s\" has \"state: absent\", so it would be deleted right after it is restored"
              .formatted(topic.name()),
          "remove \"state: absent\" from the topic");
    }
  }
}
