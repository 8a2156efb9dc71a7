package io.github.kafkak3s.backup.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code backup} and {@code restore} settings from kafka.yaml, read from the properties files
 * that the generated manifests provide.
 */
public final class Settings {
  /** The id of the restore that recovers a lost cluster automatically. */
  public static final String RECOVERY_ID = "automatic";

  /** A risk that a restore takes only if kafka.yaml allows it. */
  public enum Waiver {
    MISSING_PARTITIONS("missingPartitions"),
    OUTDATED_BACKUPS("outdatedBackups"),
    EXPIRED_RECORDS("expiredRecords");

    private final String yamlName;

    Waiver(String yamlName) {
      this.yamlName = yamlName;
    }

    String yamlName() {
      return yamlName;
    }
  }

  private static final int DEFAULT_VERIFY_DAYS = 7;

  /** restic cannot split its data into more parts. */
  private static final int MAX_VERIFY_DAYS = 256;

  private final PropertyTree tree;
  private final Map<String, String> client;

  public Settings(PropertyTree tree, Map<String, String> client) {
    this.tree = tree;
    this.client = client;
  }

  public static Settings read(Path directory) throws IOException {
    PropertyTree tree = readFile(directory.resolve("backup.properties"));
    long parts = tree.has("parts") ? tree.getLong("parts") : 1;
    for (int number = 2; number <= parts; number++) {
      PropertyTree part = PropertyTree.read(directory.resolve("topics-" + number + ".properties"));
      if (!part.getString("parts").equals(tree.getString("parts"))) {
        throw new IOException(
            "The ConfigMaps of this Job are from different commits. The next Job can run once all manifests are applied");
      }
      part.toMap().forEach(tree::put);
    }
    return new Settings(tree, readFile(directory.resolve("client.properties")).toMap());
  }

  private static PropertyTree readFile(Path file) throws IOException {
    return PropertyTree.parse(Files.readString(file));
  }

  /** Returns a copy of the Kafka client config, which authenticates as a super user. */
  public Map<String, Object> clientConfig() {
    return new HashMap<>(client);
  }

  public String resticExecutable() {
    return tree.getString("restic");
  }

  public String repository() {
    return tree.getString("repository");
  }

  /** Returns the repository as written in kafka.yaml. All shares have the same mount path. */
  public String repositoryName() {
    return tree.has("share") ? tree.getString("share") : repository();
  }

  /**
   * Returns the restic tag of the snapshots to write or restore. The tag identifies the cluster,
   * because several clusters may share a repository.
   */
  public String clusterTag() {
    return tree.getString("cluster");
  }

  /** Returns the tag of this cluster's backups, even if it restores those of another cluster. */
  public String ownClusterTag() {
    return tree.has("ownCluster") ? tree.getString("ownCluster") : clusterTag();
  }

  /** Returns whether a tag belongs to another environment in kafka.yaml. */
  public boolean isSiblingTag(String tag) {
    return tree.child("sibling").has(tag);
  }

  /** Returns whether this cluster may have had a tag before its environment was renamed. */
  public boolean isFormerTag(String tag) {
    return withoutEnvironment(tag).equals(withoutEnvironment(clusterTag())) && !isSiblingTag(tag);
  }

  private static List<String> withoutEnvironment(String tag) {
    return Stream.of(tag.split("/", -1)).limit(2).collect(Collectors.toList());
  }

  /** Returns whether the cluster still has a broker with the given pod name. */
  public boolean hasBroker(String pod) {
    return tree.child("broker").has(pod);
  }

  /** Returns the id of the restore of all topics that kafka.yaml declares. */
  public Optional<String> awaitedRestoreId() {
    return Optional.of(tree.getString("awaitRestore")).filter(id -> !id.isEmpty());
  }

  public int brokerCount() {
    return (int) tree.getLong("brokers");
  }

  public Duration retention() {
    return Duration.ofHours(tree.getLong("keepHours"));
  }

  /**
   * Returns whether a topic is excluded from backups, either by name or by a prefix pattern such as
   * {@code tmp-*}.
   */
  public boolean isExcluded(String topic) {
    return tree.child("exclude").childNames().stream()
        .anyMatch(pattern -> pattern.endsWith("*")
            ? topic.startsWith(pattern.substring(0, pattern.length() - 1))
            : topic.equals(pattern));
  }

  /** Returns the id under which the ledger records the progress of this restore. */
  public String restoreId() {
    return tree.getString("restore/id");
  }

  public Instant restoreBefore() {
    return Instant.parse(tree.getString("restore/before"));
  }

  public boolean allows(Waiver waiver) {
    return Boolean.parseBoolean(tree.getString("restore/allowPartial"))
        || Boolean.parseBoolean(tree.getString("restore/allow/" + waiver.yamlName()));
  }

  /** Returns the end of a sentence that tells the user how to allow risks. */
  public String describeHowToAllow(Set<Waiver> waivers) {
    String names = waivers.stream().map(Waiver::yamlName).collect(Collectors.joining(" and "));
    return isAutomaticRestore()
        ? "add restore to kafka.yaml, with before: " + restoreBefore() + " and with " + names
            + " in allowPartial."
        : "add " + names + " to restore.allowPartial.";
  }

  /** Returns the settings for restoring all topics without a {@code restore} in kafka.yaml. */
  public Settings forAutomaticRestore(Instant restorePoint) {
    PropertyTree copy = new PropertyTree();
    tree.toMap().forEach(copy::put);
    copy.put("restore/id", RECOVERY_ID);
    copy.put("restore/before", restorePoint);
    return new Settings(copy, client);
  }

  public boolean isAutomaticRestore() {
    return restoreId().equals(RECOVERY_ID);
  }

  /** Returns the time up to which the backups of a lost cluster are abandoned on purpose. */
  public Instant startOver() {
    return tree.has("startOver") ? Instant.parse(tree.getString("startOver")) : Instant.EPOCH;
  }

  public boolean abandons(Instant restorePoint) {
    return !restorePoint.isAfter(startOver());
  }

  public void requirePastStartOver() throws BackupException {
    if (startOver().isAfter(Instant.now())) {
      throw new BackupException("backup.startOver is in the future: " + startOver()
          + ". It would also abandon the backups that are made until then. Set it to a past time,"
          + " in UTC.");
    }
  }

  /** Returns the number of runs of {@code verify} that together read all data. */
  public int verifyDays() {
    return tree.has("verifyDays")
        ? (int) Math.min(MAX_VERIFY_DAYS, tree.getLong("verifyDays"))
        : DEFAULT_VERIFY_DAYS;
  }

  /** Returns the ids of the brokers that are being drained. */
  public Set<Integer> drainingBrokers() {
    return tree.child("drain").childNames().stream()
        .map(Integer::valueOf)
        .collect(Collectors.toSet());
  }

  /** Returns the replication throttle in bytes per second, if kafka.yaml sets one. */
  public OptionalLong throttle() {
    return tree.has("throttle") ? OptionalLong.of(tree.getLong("throttle")) : OptionalLong.empty();
  }

  /**
   * Returns a map from each topic's name in the backup to the name to restore it under. An empty
   * map means that all topics are restored.
   */
  public Map<String, String> topicsToRestore() {
    return tree.child("restore/topic").toMap();
  }

  public boolean isDeclaredAbsent(String topic) {
    return declaredTopicSettings(topic).getString("state").equals("absent");
  }

  /** Returns the config of a topic in kafka.yaml, if the topic is declared there. */
  public Optional<Map<String, String>> declaredConfig(String topic) {
    return declaredTopicSettings(topic).has("state")
        ? Optional.of(declaredTopicSettings(topic).child("config").toMap())
        : Optional.empty();
  }

  /**
   * Returns the replication factor of a restored topic. A topic that is declared without one gets
   * at least the cluster's default.
   */
  public int replicationFactor(String topic, int factorInBackup) {
    PropertyTree declared = declaredTopicSettings(topic);
    if (declared.has("replicas")) {
      return (int) declared.getLong("replicas");
    }
    if (declared.has("state") && tree.has("defaultReplicas")) {
      return Math.max(factorInBackup, (int) tree.getLong("defaultReplicas"));
    }
    return factorInBackup;
  }

  private PropertyTree declaredTopicSettings(String topic) {
    return tree.child("declared").child(topic);
  }
}
