package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.start.ConfigFile.Properties;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Looks up the ConfigMaps and Secrets of a bundle and caches their parsed content. Not thread-safe.
 */
public final class ConfigObjectCache {
  /** Properties that identify a file as the configuration of a Kafka node. */
  private static final Set<String> KAFKA_NODE_PROPERTIES = Set.of("""
      process.roles node.id broker.id controller.quorum.voters controller.quorum.bootstrap.servers \
      controller.listener.names log.dirs inter.broker.listener.name offsets.topic.replication.factor \
      default.replication.factor min.insync.replicas \
      """.split(" "));

  private static final Set<String> NON_PROPERTIES_EXTENSIONS =
      Set.of("sh", "bash", "yaml", "yml", "json", "xml", "py", "conf", "jks", "pem", "crt", "key");

  private final ManifestSet set;
  private final Map<ConfigKey, Optional<LocatedText>> texts = new IdentityHashMap<>();
  private final Map<ConfigKey, Optional<Properties>> properties = new IdentityHashMap<>();
  private final Map<String, Optional<K8sObject>> found = new HashMap<>();

  public ConfigObjectCache(ManifestSet set) {
    this.set = set;
  }

  /** Looks up a ConfigMap or Secret by namespace and name. */
  Optional<K8sObject> find(String kind, String namespace, String name) {
    return found.computeIfAbsent(
        kind + "/" + namespace + "/" + name, key -> set.find(kind, namespace, name));
  }

  /** Returns the value of a key with per-line locations, or empty if it is binary. */
  Optional<LocatedText> text(ConfigKey key) {
    Optional<LocatedText> read = texts.get(key);
    if (read == null) {
      read = key.text()
          .map(text -> LocatedText.of(SecretPlaceholders.markAsUnknown(text), key::locationOfLine));
      texts.put(key, read);
    }
    return read;
  }

  /** Returns the parsed value of a key, if it is a Kafka properties file. */
  Optional<Properties> properties(ConfigKey key) {
    return properties.computeIfAbsent(key, this::parseIfKafkaProperties);
  }

  private Optional<Properties> parseIfKafkaProperties(ConfigKey key) {
    String ending = key.key().substring(key.key().lastIndexOf('.') + 1);
    boolean isOther =
        NON_PROPERTIES_EXTENSIONS.contains(ending) && !key.key().equals("server.conf");
    Optional<LocatedText> text = isOther ? Optional.empty() : text(key);
    if (text.isEmpty() || key.text().orElseThrow().startsWith("#!")) {
      return Optional.empty();
    }
    Properties parsed = Properties.of(text.get());
    boolean isOfKafka = !Collections.disjoint(parsed.byName().keySet(), KAFKA_NODE_PROPERTIES);
    return isOfKafka ? Optional.of(parsed) : Optional.empty();
  }
}
