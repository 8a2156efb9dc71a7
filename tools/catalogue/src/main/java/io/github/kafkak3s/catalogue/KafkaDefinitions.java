package io.github.kafkak3s.catalogue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Reads the config definitions of the Kafka release on the class path. It uses reflection, because
 * the definitions have moved between classes across releases.
 */
final class KafkaDefinitions {
  private KafkaDefinitions() {}

  /** Returns the broker config definition, which controllers also use. */
  static ConfigDef brokerConfigDef() {
    return (ConfigDef) readStaticField("org.apache.kafka.server.config.AbstractKafkaConfig", "CONFIG_DEF");
  }

  static ConfigDef topicConfigDef() {
    return (ConfigDef)
        invokeMethod("org.apache.kafka.storage.internals.log.LogConfig", "configDefCopy", null);
  }

  /**
   * Returns the group config definition, or empty for Kafka 3.9, which has no {@code GroupConfig}
   * class.
   */
  static Optional<ConfigDef> groupConfigDef() {
    String owner = "org.apache.kafka.coordinator.group.GroupConfig";
    if (!classExists(owner)) {
      return Optional.empty();
    }
    boolean asMethod = hasMethod(owner, "configDef"); // Removed after Kafka 4.2.
    return Optional.of(
        (ConfigDef) (asMethod ? invokeMethod(owner, "configDef", null) : readStaticField(owner, "CONFIG_DEF")));
  }

  /** Returns the config definitions of the admin client, consumer and producer, by client name. */
  static Map<String, ConfigDef> clientConfigDefs() {
    Map<String, ConfigDef> clients = new LinkedHashMap<>();
    clients.put("admin", AdminClientConfig.configDef());
    clients.put("consumer", ConsumerConfig.configDef());
    clients.put("producer", ProducerConfig.configDef());
    return clients;
  }

  /** Maps each topic property to the broker property that supplies its default. */
  @SuppressWarnings("unchecked")
  static Map<String, String> brokerSynonymsByTopicProperty() {
    return (Map<String, String>)
        readStaticField("org.apache.kafka.server.config.ServerTopicConfigSynonyms", "TOPIC_CONFIG_SYNONYMS");
  }

  /** Returns the metadata version that this release formats new clusters with. */
  static Object metadataVersion() {
    return readStaticField("org.apache.kafka.server.common.MetadataVersion", "LATEST_PRODUCTION");
  }

  /**
   * Returns this release's metadata versions from oldest to newest, including unstable versions.
   */
  static List<?> metadataVersionsByAge() {
    return List.of(loadClass("org.apache.kafka.server.common.MetadataVersion").getEnumConstants());
  }

  /**
   * Returns every string that this release accepts as a metadata version, including short forms.
   */
  static List<String> metadataVersions() {
    String owner = "org.apache.kafka.server.common.MetadataVersion";
    return ((Map<?, ?>) readStaticField(owner, "IBP_VERSIONS"))
        .keySet().stream().map(Object::toString).sorted().toList();
  }

  /** Returns the {@code metadata.version} feature level of new clusters. */
  static int metadataLevel() {
    return ((Number) invokeMethod(
            "org.apache.kafka.server.common.MetadataVersion", "featureLevel", metadataVersion()))
        .intValue();
  }

  /** Returns a feature's level in new clusters, or 0 if the release does not have the feature. */
  static int defaultFeatureLevel(String constant) {
    for (String owner : List.of(
        "org.apache.kafka.server.common.Feature", "org.apache.kafka.server.common.Features")) {
      if (!classExists(owner)) {
        continue;
      }
      for (Object feature : loadClass(owner).getEnumConstants()) {
        if (feature.toString().equals(constant)) {
          String method = owner.endsWith("s") ? "defaultValue" : "defaultLevel";
          return ((Number) invokeMethod(owner, method, feature, metadataVersion())).intValue();
        }
      }
    }
    return 0;
  }

  /** Returns whether a class is on the class path. */
  static boolean classExists(String name) {
    try {
      loadClass(name);
      return true;
    } catch (IllegalStateException e) {
      return false;
    }
  }

  /** Reads a static field, even if it is private. */
  static Object readStaticField(String owner, String name) {
    return readField(loadClass(owner), null, name);
  }

  /** Reads an instance field, even if it is private. */
  static Object readField(Class<?> owner, Object target, String name) {
    try {
      var field = owner.getDeclaredField(name);
      field.setAccessible(true);
      return field.get(target);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(owner.getName() + "." + name + " has moved", e);
    }
  }

  private static boolean hasMethod(String owner, String name) {
    for (var method : loadClass(owner).getMethods()) {
      if (method.getName().equals(name)) {
        return true;
      }
    }
    return false;
  }

  private static Object invokeMethod(String owner, String name, Object target, Object... arguments) {
    try {
      for (var method : loadClass(owner).getMethods()) {
        if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
          return method.invoke(target, arguments);
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(owner + "." + name + " failed", e);
    }
    throw new IllegalStateException(owner + "." + name + " has moved");
  }

  private static Class<?> loadClass(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(name + " has moved", e);
    }
  }
}
