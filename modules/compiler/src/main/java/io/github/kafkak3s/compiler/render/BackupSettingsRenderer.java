package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ReplicaMoves;
import io.github.kafkak3s.compiler.cluster.Replication;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.spec.BackupRepository;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.RebalanceSpec;
import io.github.kafkak3s.compiler.spec.RestoreSpec;
import io.github.kafkak3s.compiler.spec.RestoreWaiver;
import io.github.kafkak3s.core.kafka.PropertiesText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Renders the input files of {@code backup.jar}, which are read by the {@code Settings} class in
 * that jar.
 */
record BackupSettingsRenderer(Cluster cluster, Backup backup) {
  private static final Pattern DECLARED_TOPIC_LINE = Pattern.compile("(?m)^declared/([^/]+)/.*\n");

  private static final Pattern TOPIC_KEY = Pattern.compile("^(?:declared|restore/topic)/([^/=]+)");

  /** Renders the settings of every command except {@code restore}. */
  List<ConfigMap> renderBackupConfigMaps() {
    BackupSpec spec = backup.spec();
    Map<String, String> settings = commonSettings(backup.clusterTag());
    backup.siblingTags().forEach(tag -> settings.put("sibling/" + tag, "true"));
    cluster.brokers().forEach(broker -> settings.put("broker/" + broker.podName(), "true"));
    if (backup
        .restore()
        .filter(restore -> restore.restoredNamesByTopic().isEmpty())
        .isPresent()) {
      settings.put("awaitRestore", backup.restoreId().orElseThrow());
    }
    settings.put("keepHours", Long.toString(spec.value(BackupSpec.KEEP).toHours()));
    Located.withoutLocations(spec.value(BackupSpec.EXCLUDE))
        .forEach(pattern -> settings.put("exclude/" + pattern, "true"));
    spec.optionalValue(BackupSpec.VERIFY_WITHIN)
        .ifPresent(time -> settings.put("verifyDays", Long.toString(time.toDays())));
    spec.optionalValue(BackupSpec.START_OVER)
        .ifPresent(time -> settings.put("startOver", time.toString()));
    // The program does not read this key. It makes the field a change of the backup objects, which
    // moves a committed bundle from a released backup.jar to the current one.
    spec.optionalValue(BackupSpec.WHEN_LOST)
        .ifPresent(action -> settings.put("whenLost", action.name().toLowerCase(Locale.ROOT)));
    if (backup.restoresAutomatically()) {
      addRestoreTargets(cluster.topics(), settings);
    }
    return renderConfigMaps(cluster.name() + "-backup", settings);
  }

  List<ConfigMap> renderRestoreConfigMaps(RestoreSpec restore) {
    Map<String, String> settings = commonSettings(backup.sourceClusterTag());
    settings.put("restore/id", backup.restoreId().orElseThrow());
    settings.put("restore/before", restore.value(RestoreSpec.BEFORE).toString());
    Set<RestoreWaiver> waivers = restore.value(RestoreSpec.ALLOW_PARTIAL);
    boolean waivesAll = waivers.size() == RestoreWaiver.values().length;
    settings.put("restore/allowPartial", Boolean.toString(waivesAll));
    if (!waivesAll) {
      waivers.forEach(waiver -> settings.put("restore/allow/" + waiver.yamlValue(), "true"));
    }
    Map<String, String> newNames = restore.restoredNamesByTopic();
    newNames.forEach((name, newName) -> settings.put("restore/topic/" + name, newName));
    addRestoreTargets(
        cluster.topics().stream()
            .filter(topic -> newNames.isEmpty() || newNames.containsValue(topic.name()))
            .toList(),
        settings);
    return renderConfigMaps(cluster.name() + "-restore", settings);
  }

  /** Adds the declared state of the topics to restore, and the limits on placing their replicas. */
  private void addRestoreTargets(List<Topic> topics, Map<String, String> settings) {
    for (Topic topic : topics) {
      String prefix = "declared/" + topic.name() + "/";
      settings.put(prefix + "state", topic.isAbsent() ? "absent" : "present");
      topic
          .replicationFactor()
          .ifPresent(count -> settings.put(prefix + "replicas", count.toString()));
      topic.config().forEach((name, value) -> settings.put(prefix + "config/" + name, value));
    }
    settings.put(
        "defaultReplicas",
        cluster
            .brokers()
            .get(0)
            .options()
            .getOrDefault(Replication.DEFAULT_FACTOR, "1")
            .strip());
    ReplicaMoves.of(cluster).drainingNodeIds().forEach(id -> settings.put("drain/" + id, "true"));
    cluster
        .spec()
        .optionalValue(KafkaSpec.REBALANCE)
        .flatMap(rebalance -> rebalance.optionalValue(RebalanceSpec.THROTTLE))
        .ifPresent(rate -> settings.put("throttle", Long.toString(rate.amount().longValue())));
  }

  private Map<String, String> commonSettings(String clusterTag) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("restic", BackupPod.RESTIC_PATH);
    settings.put("repository", BackupPod.resticRepository(backup.repository()));
    settings.put("cluster", clusterTag);
    settings.put("brokers", Integer.toString(cluster.brokers().size()));

    if (!clusterTag.equals(backup.clusterTag())) {
      settings.put("ownCluster", backup.clusterTag());
    }
    if (backup.repository() instanceof BackupRepository.Nfs nfs) {
      settings.put("share", "nfs:" + nfs.server() + ":" + nfs.path());
    } else if (backup.repository() instanceof BackupRepository.Pvc pvc) {
      settings.put("share", "pvc:" + pvc.claimName() + pvc.path());
    }
    return settings;
  }

  private List<ConfigMap> renderConfigMaps(String name, Map<String, String> settings) {
    String text = PropertiesText.serialize(settings);
    if (backup.restoresAutomatically()) {
      text = new NameSections(cluster).arrange(text, DECLARED_TOPIC_LINE, "");
    }
    List<String> parts = split(text);
    Map<String, String> files = new LinkedHashMap<>();
    files.put("backup.properties", parts.get(0));
    files.put(ProvisionState.CLIENT_PROPERTIES_KEY, ProvisionState.renderClientProperties(cluster));
    List<ConfigMap> maps = new ArrayList<>();
    maps.add(ConfigMapRenderer.createConfigMap(cluster, name, files));
    for (int part = 2; part <= parts.size(); part++) {
      // The dot keeps this name distinct from the names of pools.
      maps.add(ConfigMapRenderer.createConfigMap(
          cluster, name + ".part-" + part, Map.of(Backup.SETTINGS_PART_KEY, parts.get(part - 1))));
    }
    return maps;
  }

  /**
   * Spreads the topics over several files if they do not fit into one ConfigMap. Each file states
   * the number of parts, because a mix of two commits with different numbers could lack a topic.
   */
  private List<String> split(String text) {
    if (text.length() <= cluster.defaults().maxBackupSettingsLength()) {
      return List.of(text);
    }
    List<String> parts = StateParts.splitByHash(
        text, line -> TOPIC_KEY.matcher(line).results().findFirst().map(key -> key.group(1)));
    return parts.stream().map(part -> "parts=" + parts.size() + "\n" + part).toList();
  }
}
