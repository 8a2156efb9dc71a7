package io.github.kafkak3s.compiler.upgrade;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The known bugs that can affect a cluster with an outdated bundle. The first line of each note is
 * the risk. Any further lines are the steps to take until the bundle is upgraded.
 */
public record KnownBugs(Cluster cluster, OutputVersions versions) {
  /** Returns the bugs that only a rolling update fixes. */
  public List<String> ofPods() {
    return fixedBy(feature -> feature.part() == Part.PODS);
  }

  /** Returns the bugs that an upgrade fixes without restarting Kafka. */
  public List<String> ofPrograms() {
    return fixedBy(feature -> feature.part() != Part.PODS);
  }

  /** Returns the bugs that the selected features would fix. */
  public List<String> fixedBy(Predicate<Feature> isSelected) {
    List<String> notes = new ArrayList<>();
    for (Feature feature : new OutdatedParts(cluster, versions).missingFeatures()) {
      if (isSelected.test(feature)) {
        feature.fixedBug().ifPresent(bug -> notes.add((bug + "\n" + workaround(feature)).strip()));
        notes.addAll(furtherBugs(feature));
      }
    }
    return notes;
  }

  /** Returns the steps for a feature's {@link Feature#fixedBug}, or "" if only an upgrade helps. */
  private static String workaround(Feature feature) {
    return switch (feature) {
      case NEW_DISK_GUARD -> """
          If partitions are offline, or two controllers have lost their disks, follow these steps before you replace a disk:
          1. Keep the broker with the lost disk down. If it is running, turn off its Kubernetes node.
          2. Run mvn kafka-k3s:upgrade -Dkafka-k3s.restartKafka, and deploy. If the goal reports that newer defaults remain, repeat this step.
          3. Delete the old volume, even if it looks empty (docs/replace-a-disk.md#delete-the-old-volume). The new pod protects the other replicas.""";
      case GUARDED_EMPTY_DISKS ->
        "A broker-only pod, or a pod that a scale-up has added, formats an empty disk at once. Keep it down while replicated partitions are offline.";
      case ELECTION_EVIDENCE ->
        "After you have deleted a broker's new-disk file, keep the other brokers running until that broker is ready.";
      case POSTPONED_DURABILITY ->
        "Upgrade the programs before you lower min.insync.replicas by hand, because the old provisioner reverts it.";
      case LOG_COMPARISON ->
        "Give a machine that you restore from an image an empty disk instead of its old one (docs/replace-a-disk.md).";
      case SCRUBBING -> """
          Do not replace a damaged disk until you have verified the others:
          1. Run mvn kafka-k3s:upgrade -Dkafka-k3s.restartKafka, and deploy. If a new replica cannot finish its copy and blocks that update, move the partition's leadership to another in-sync replica.
          2. Verify the disks (docs/agent/damaged-disks.md#verify-the-disks).""";
      case DISK_LINEAGE ->
        "Never combine the directories of two installations (docs/rebuild-k3s.md#find-the-directories). Newer pods recognize only the disks that they have used.";
      case TRANSACTION_MARKERS ->
        "If the coordinator logs \"likely deleted already\", look for hanging transactions (docs/power-cut.md#if-records-were-lost).";
      case CLOCK_AHEAD_GUARD ->
        "Monitor the clocks. During the upgrade, a broker can check its clock only against updated peers.";
      case LOSS_WITHOUT_SYNCING ->
        "After an outage, start all nodes together, with automatic recovery on.";
      case LIMITED_HOLDS -> "Create /tmp/start-broker in the pods of the waiting brokers.";
      case AGENT_HEALTH -> "Read the pods' logs. Only /tmp/start-broker overrides a hold.";
      case SPACE_GUARD -> "Make room by hand (docs/full-disks.md).";
      case START_PROGRESS ->
        "Patch its failureThreshold (docs/troubleshooting.md#a-recovery-is-killed-again-and-again), and remove that patch after the upgrade.";
      case BOUNDED_COMPACTION -> "Keep that much space free.";
      case SPACE_GUARD_COUNTS_REPLICAS ->
        "Watch the disks while a broker is down. The upgrade changes the producers' error from KAFKA_STORAGE_ERROR to NOT_ENOUGH_REPLICAS.";
      case BACKUP_YIELDS_TO_WRITES -> "Delete the Job of such a backup.";
      case FREE_SPACE_CHECK ->
        "Free space before Kafka restarts. If all partition directories already end in -stray, the controllers have lost their metadata. Then copy the disks, and restore a backup (docs/backup.md).";
      case FREE_INODES_CHECK -> "Check the free inodes with df -i before Kafka restarts.";
      case LIVE_READINESS_SCRIPT, BROKER_DISK_READINESS ->
        "Run mvn kafka-k3s:status before each drain.";
      case PEER_ADDRESSES, STALE_DNS_ANSWERS, LASTING_DNS_ANSWERS ->
        "Run two CoreDNS replicas (docs/running.md#run-two-coredns-replicas).";
      case LISTENER_CERTIFICATE_ALERT -> "Monitor that certificate yourself.";
      case NODE_DISK_ALERTS -> "Monitor the disks yourself.";
      case RENEWAL_RESTARTS -> "Change restart in kafka.yaml after each renewal.";
      case MATCHED_REPLICAS ->
        "The status goal names such topics. Check the free disk space before you upgrade, because declared topics without replicationFactor then get at least the default factor.";
      case IGNORED_OLD_VOLUMES -> "Delete each PersistentVolume that has left Git.";
      default -> "";
    };
  }

  /** Returns the bugs that a feature also fixes, but that are too specific for every build log. */
  private List<String> furtherBugs(Feature feature) {
    return switch (feature) {
      case AGENT_HEALTH ->
        versions.has(Feature.LOG_COMPARISON) ? bugsOfFirstLogComparison() : List.of();
      case LIVE_READINESS_SCRIPT ->
        List.of(
            "The readiness probe fails above about 3,000 topics.\nStay below that number.",
            "A pod stays ready after its clock has stepped back.\nRestart it all the same.",
            "The check in docs/k3s-server-down.md#check-kafka always prints \"not ready\".\nRead Kafka's log instead.");
      case GUARDED_EMPTY_DISKS ->
        cluster.isScaledUp()
            ? List.of(
                "The first controller of this scaled-up cluster forms a second cluster on an empty disk.\nNever start it on an empty disk. Upgrade first.")
            : List.of();
      case MAINTENANCE_BEFORE_FIRST_BACKUP ->
        List.of(
            "The Jobs that prune and verify backups fail if they run before the first backup.\nTake a backup, or upgrade the programs.");
      default -> List.of();
    };
  }

  private static List<String> bugsOfFirstLogComparison() {
    return List.of(
        "An election that you request while a broker is held back discards the records that only this broker has, in all offline partitions.\nStart every absent node instead.",
        "If metric.reporters lacks Kafka's JMX reporter, there are no automatic elections, and sound disks look old.\nAdd org.apache.kafka.common.metrics.JmxReporter.",
        "A sound disk can look old after an unclean election, or after an upgrade that follows a revert.\nIf you are sure of the disk, create /tmp/start-broker in its pod.",
        "The repair of a replica can fill the disk, and a rolling update or a drain can then stop the partition's writes.\nCheck the free space first, and change nothing during the repair.",
        "A pod with a disk of another installation starts if it reaches no controller for 30 seconds.\nStop that pod.");
  }
}
