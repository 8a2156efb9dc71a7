package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.RestoreSpec;
import io.github.kafkak3s.core.kafka.PropertiesText;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Renders the input files of {@code backup.jar}, which are read by the {@code Settings} class in
 * that jar.
 */
record BackupSettingsRenderer(Cluster cluster, Backup backup) {
  ConfigMap renderBackupConfigMap() {
    Map<String, String> settings = commonSettings(backup.clusterTag());
    settings.put("firstBroker", cluster.brokers().get(0).podName());
    cluster.brokers().forEach(broker -> settings.put("broker/" + broker.podName(), "true"));
    if (backup
        .restore()
        .filter(restore -> restore.restoredNamesByTopic().isEmpty())
        .isPresent()) {
      settings.put("awaitRestore", backup.restoreId().orElseThrow());
    }
    settings.put("keepHours", Long.toString(backup.spec().retention().toHours()));
    Located.withoutLocations(backup.spec().value(BackupSpec.EXCLUDE))
        .forEach(pattern -> settings.put("exclude/" + pattern, "true"));
    return renderConfigMap(cluster.name() + "-backup", settings);
  }

  ConfigMap renderRestoreConfigMap(RestoreSpec restore) {
    Map<String, String> settings = commonSettings(backup.sourceClusterTag());
    settings.put("brokers", Integer.toString(cluster.brokers().size()));
    settings.put("restore/id", backup.restoreId().orElseThrow());
    settings.put("restore/before", restore.cutoffTime().toString());
    settings.put(
        "restore/allowPartial", restore.value(RestoreSpec.ALLOW_PARTIAL).toString());
    Map<String, String> newNames = restore.restoredNamesByTopic();
    newNames.forEach((name, newName) -> settings.put("restore/topic/" + name, newName));
    for (Topic topic : cluster.topics()) {
      if (newNames.isEmpty() || newNames.containsValue(topic.name())) {
        String prefix = "declared/" + topic.name() + "/";
        settings.put(prefix + "state", topic.isAbsent() ? "absent" : "present");
        topic
            .replicationFactor()
            .ifPresent(count -> settings.put(prefix + "replicas", count.toString()));
        topic.config().forEach((name, value) -> settings.put(prefix + "config/" + name, value));
      }
    }
    return renderConfigMap(cluster.name() + "-restore", settings);
  }

  private Map<String, String> commonSettings(String clusterTag) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("restic", BackupPod.RESTIC_PATH);
    settings.put("repository", backup.spec().value(BackupSpec.REPOSITORY));
    settings.put("cluster", clusterTag);
    return settings;
  }

  private ConfigMap renderConfigMap(String name, Map<String, String> settings) {
    Map<String, String> files = new LinkedHashMap<>();
    files.put("backup.properties", PropertiesText.serialize(settings));
    files.put(ProvisionState.CLIENT_PROPERTIES_KEY, ProvisionState.renderClientProperties(cluster));
    return ConfigMapRenderer.createConfigMap(cluster, name, files);
  }
}
