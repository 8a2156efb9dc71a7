package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.TopicRules.RETENTION_WITHOUT_EFFECT;
import static io.github.kafkak3s.core.diagnostics.TopicRules.UNKNOWN_OPTION;

import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.LocalRetention;
import java.util.List;
import java.util.Map;

/**
 * Validates tiered storage topics (KIP-405) the way the active controller does, using the
 * controller's config for defaults.
 */
record TieredTopicChecks(List<Pool> pools, BrokerConfig controller, Findings findings) {
  private static final String REMOTE_STORAGE_SYSTEM_ENABLE = "remote.log.storage.system.enable";
  private static final String REMOTE_STORAGE_ENABLE = "remote.storage.enable";
  private static final String LOCAL_RETENTION_MS = "local.retention.ms";
  private static final String LOCAL_RETENTION_BYTES = "local.retention.bytes";
  private static final String REJECTION_SUFFIX = ", so Kafka would reject the topic";

  /** Returns the property that limits a partition's size on local disk. */
  static String diskLimitProperty(Map<String, String> config) {
    boolean isLocal =
        config.containsKey(LOCAL_RETENTION_BYTES) || config.containsKey(LOCAL_RETENTION_MS);
    return isTiered(config) && isLocal ? LOCAL_RETENTION_BYTES : "retention.bytes";
  }

  static boolean isTiered(Map<String, String> config) {
    return "true".equals(config.get(REMOTE_STORAGE_ENABLE));
  }

  /**
   * Reports settings that Kafka rejects or ignores.
   *
   * @param declaredOptions the topic's properties with their source locations
   * @param config the topic's valid properties
   */
  void check(String name, Map<String, Option> declaredOptions, Map<String, String> config) {
    if (!isTiered(config)) {
      for (String option : List.of(LOCAL_RETENTION_MS, LOCAL_RETENTION_BYTES)) {
        if (config.containsKey(option)) {
          findings.add(
              RETENTION_WITHOUT_EFFECT,
              declaredOptions.get(option).keyLocation(),
              "topic \"%s\" has no tiered storage, so its %s has no effect".formatted(name, option),
              "add \"%s: true\" to the topic's config, or use %s instead"
                  .formatted(REMOTE_STORAGE_ENABLE, option.replace("local.", "")));
        }
      }
      return;
    }
    Option enable = declaredOptions.get(REMOTE_STORAGE_ENABLE);
    for (Pool pool : pools) {
      BrokerConfig node = new BrokerConfig(pool.nodes().get(0).options(), controller.catalogue());
      if (!node.stringValue(REMOTE_STORAGE_SYSTEM_ENABLE).equalsIgnoreCase("true")) {
        findings.add(
            UNKNOWN_OPTION,
            enable.keyLocation(),
            "topic \"%s\" has %s=true, but %s is not true in the node pool \"%s\""
                    .formatted(
                        name, REMOTE_STORAGE_ENABLE, REMOTE_STORAGE_SYSTEM_ENABLE, pool.name())
                + REJECTION_SUFFIX,
            "set \"%s: true\" in spec.config, for brokers and controllers"
                .formatted(REMOTE_STORAGE_SYSTEM_ENABLE));
        return;
      }
    }
    String policy =
        config.getOrDefault("cleanup.policy", controller.stringValue("log.cleanup.policy"));
    if (policy.contains("compact")) {
      findings.add(
          UNKNOWN_OPTION,
          declaredOptions.getOrDefault("cleanup.policy", enable).keyLocation(),
          "topic \"%s\" has %s=true and cleanup.policy=%s"
                  .formatted(name, REMOTE_STORAGE_ENABLE, policy)
              + REJECTION_SUFFIX,
          "remove %s, because compacted topics cannot use tiered storage. With \"cleanup.policy: delete\" instead, Kafka would delete even the last record of a key"
              .formatted(REMOTE_STORAGE_ENABLE));
    }
    long millis = controller.longValue(config, "retention.ms");
    long bytes = controller.longValue(config, "retention.bytes");
    long localMillis = controller.longValue(config, LOCAL_RETENTION_MS);
    long localBytes = controller.longValue(config, LOCAL_RETENTION_BYTES);
    boolean isReadOnly = "true".equals(config.get("remote.log.copy.disable"));
    checkLocalRetention(name, declaredOptions, LOCAL_RETENTION_MS, localMillis, millis, isReadOnly);
    checkLocalRetention(
        name, declaredOptions, LOCAL_RETENTION_BYTES, localBytes, bytes, isReadOnly);
    boolean isAllLocal = (localMillis == LocalRetention.SAME_AS_TOTAL || localMillis == millis)
        && (localBytes == LocalRetention.SAME_AS_TOTAL || localBytes == bytes);
    if (isAllLocal && !isReadOnly) {
      findings.add(
          RETENTION_WITHOUT_EFFECT,
          enable.keyLocation(),
          ("topic \"%s\" has %s=true, but its local retention equals its total retention, so all"
                  + " its records also stay on the brokers' disks")
              .formatted(name, REMOTE_STORAGE_ENABLE),
          "add %s or %s to limit how much stays on local disk after the upload"
              .formatted(LOCAL_RETENTION_MS, LOCAL_RETENTION_BYTES));
    }
  }

  private void checkLocalRetention(
      String name,
      Map<String, Option> declaredOptions,
      String option,
      long local,
      long total,
      boolean isReadOnly) {
    String all = option.replace("local.", "");
    boolean differs = isReadOnly && local != LocalRetention.SAME_AS_TOTAL && local != total;
    if (differs || LocalRetention.exceedsTotalRetention(local, total)) {
      Option location = declaredOptions.getOrDefault(
          option, declaredOptions.getOrDefault(all, declaredOptions.get(REMOTE_STORAGE_ENABLE)));
      findings.add(
          UNKNOWN_OPTION,
          location.keyLocation(),
          "topic \"%s\" has %s=%s and %s=%s".formatted(name, option, local, all, total)
              + (differs ? ", but remote.log.copy.disable=true" : "")
              + REJECTION_SUFFIX,
          differs
              ? "set %s to -2, which tells Kafka to use the value of %s".formatted(option, all)
              : ("lower %1$s so that it does not exceed %2$s. The limit in %2$s applies to local and "
                      + "uploaded records together")
                  .formatted(option, all));
    }
  }
}
