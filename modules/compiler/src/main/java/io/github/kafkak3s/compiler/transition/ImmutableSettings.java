package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.MIN_ISR_CHANGE_IGNORED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.NOT_RETROACTIVE;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.InternalTopicNames;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.Optional;

/**
 * Checks changes to settings that only take effect when a disk is formatted or a topic is created.
 * A running cluster keeps the old values.
 */
record ImmutableSettings(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String PARTITIONS = "num.partitions";
  private static final String TIERED_STORAGE_ENABLE = "remote.log.storage.system.enable";

  private static final String DEFAULT_REPLICATION_FACTOR = "default.replication.factor";

  void checkChanges() {
    new MetadataVersionChanges(before, after, breaking).checkChanges();

    InternalTopicNames.BY_PROPERTY_PREFIX.forEach(this::compareInternalTopic);
    if (isChanged(PARTITIONS)) {
      breaking.addStep(
          NOT_RETROACTIVE,
          "add partitions to each existing topic that needs more. The new value of "
              + "num.partitions applies only to topics that are created later",
          buildToolCommand(
              "kafka-topics", "--alter --topic … --partitions " + settingValue(after, PARTITIONS)));
    }
    findRetainedMinIsr().ifPresent(this::compareMinIsr);
    if (settingValue(before, TIERED_STORAGE_ENABLE).equals("true")
        && !settingValue(after, TIERED_STORAGE_ENABLE).equals("true")) {
      breaking.reportChange(
          NOT_RETROACTIVE,
          before.explicitSetting(TIERED_STORAGE_ENABLE).orElseThrow().location(),
          TIERED_STORAGE_ENABLE
              + " is no longer true, but existing topics still use tiered storage. The brokers will "
              + "not start while any topic has remote.storage.enable=true",
          "keep tiered storage if you need the uploaded records, because turning it off "
              + "deletes them. Otherwise, first deploy \"remote.storage.enable: false\" and "
              + "\"remote.log.delete.on.disable: true\" in the config of each tiered topic");
    }
  }

  private void compareMinIsr(int retainedMinIsr) {
    String now = settingValue(after, MIN_ISR);
    String command = buildToolCommand(
        "kafka-configs",
        "--alter --entity-type brokers --entity-default --add-config %s=%s"
            .formatted(MIN_ISR, now));
    if (settingValue(before, DEFAULT_REPLICATION_FACTOR).equals("1")
        && isChanged(DEFAULT_REPLICATION_FACTOR)) {
      // Raise min ISR last: a new replica counts towards the replication factor immediately, but is
      // not in sync until its data has been copied.
      breaking.addStep(
          MIN_ISR_CHANGE_IGNORED,
          ("once the new replicas of every topic are in sync, raise %s in the running cluster, "
                  + "where it is still %s. If you raise it earlier, writes fail until the replicas are "
                  + "copied")
              .formatted(MIN_ISR, retainedMinIsr),
          command);
      return;
    }
    breaking.reportChangeNeedingCommand(
        MIN_ISR_CHANGE_IGNORED,
        before.explicitSetting(MIN_ISR).orElseThrow().location(),
        ("%1$s changes from %2$s to %3$s in the manifests, but the running cluster keeps %2$s."
                + " Since Kafka 4.1, this setting is stored in the cluster metadata, which overrides "
                + "the config file")
            .formatted(MIN_ISR, retainedMinIsr, now),
        "first change min.insync.replicas in the running cluster",
        command);
  }

  private void compareInternalTopic(String prefix, String topic) {
    String partitions = prefix + "num.partitions";
    if (isChanged(partitions)) {
      before
          .explicitSetting(partitions)
          .or(() -> before.explicitSetting(PARTITIONS))
          .ifPresent(was -> breaking.reportChange(
              NOT_RETROACTIVE,
              was.location(),
              "%s changes from %s to %s, but %s keeps the partitions it was created with"
                  .formatted(
                      partitions,
                      settingValue(before, partitions),
                      settingValue(after, partitions),
                      topic),
              "set the property back to its previous value, because Kafka uses this partition"
                  + " count to find the coordinator of each group or transaction"));
    }
    compareInternalTopicSetting(prefix + "min.isr", topic, MIN_ISR);
    compareInternalTopicSetting(prefix + "segment.bytes", topic, "segment.bytes");
  }

  /**
   * Adds a manual step if a broker property changes that Kafka copies into an internal topic's
   * config only when it creates the topic.
   */
  private void compareInternalTopicSetting(String option, String topic, String topicProperty) {
    if (isChanged(option) && !isUpdatedByProvisioner(topic, topicProperty)) {
      breaking.addStep(
          NOT_RETROACTIVE,
          ("change %s of the existing topic %s yourself. Kafka applies the new broker setting "
                  + "only when it creates this topic, so the topic would keep the value %s")
              .formatted(topicProperty, topic, settingValue(before, option)),
          buildToolCommand(
              "kafka-configs",
              "--alter --entity-type topics --entity-name %s --add-config %s=%s"
                  .formatted(topic, topicProperty, settingValue(after, option))));
    }
  }

  /**
   * Returns the committed min ISR if the new bundle changes it but the running cluster will keep
   * the old value. That happens if the value is stored in the cluster metadata and no provisioner
   * will update it. The value is stored there if the provisioner has set it, or if the cluster was
   * formed with eligible leader replicas (Kafka 4.1 or later).
   */
  Optional<Integer> findRetainedMinIsr() {
    boolean isFormed = !before.isReleaseBefore(Threshold.ELIGIBLE_LEADERS)
        && before
            .storageFormatReleaseVersion()
            .map(Threshold.ELIGIBLE_LEADERS::appliesToMetadataVersion)
            .orElse(true);
    boolean isKept = isChanged(MIN_ISR)
        && !after.desiredState().has(Kind.DEFAULT, MIN_ISR)
        && (isFormed || before.desiredState().has(Kind.DEFAULT, MIN_ISR));
    int kept = Digits.parseOrMinusOne(settingValue(before, MIN_ISR), 4);
    return isKept && kept >= 0 ? Optional.of(kept) : Optional.empty();
  }

  private String buildToolCommand(String tool, String arguments) {
    return IndexedBundle.toolCommandsFor(before, after).buildCommandLine(tool, "", arguments);
  }

  private boolean isChanged(String option) {
    String was = settingValue(before, option);
    String now = settingValue(after, option);
    return !was.isEmpty() && !now.isEmpty() && !was.equals(now);
  }

  /**
   * Returns whether the provisioner updates this setting on existing topics, as it does after a
   * scale-up.
   */
  private boolean isUpdatedByProvisioner(String topic, String option) {
    return after
        .desiredState()
        .find(Kind.REPLICATE, topic)
        .filter(line -> line.settings().containsKey(option))
        .isPresent();
  }

  private static String settingValue(IndexedBundle facts, String option) {
    // Bundles set the replication of internal topics explicitly, so fall back to Kafka's default
    // only for their partition count and segment size.
    boolean hasDefault =
        InternalTopicNames.BY_PROPERTY_PREFIX.keySet().stream().anyMatch(option::startsWith)
            && (option.endsWith(PARTITIONS) || option.endsWith("segment.bytes"));
    return facts.explicitSetting(option, hasDefault ? facts.defaultOf(option) : "");
  }
}
