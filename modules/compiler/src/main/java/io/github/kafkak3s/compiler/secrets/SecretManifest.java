package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads and writes Secret manifests. */
final class SecretManifest {
  private SecretManifest() {}

  static String render(
      String namespace,
      String name,
      String cluster,
      Optional<String> type,
      Map<String, String> data) {
    Map<String, Object> metadata = Json.object(
        "name",
        name,
        "namespace",
        namespace,
        "labels",
        Map.of(KafkaCluster.CLUSTER_NAME_LABEL, cluster));
    Map<String, Object> secret = new LinkedHashMap<>(
        Json.object("apiVersion", "v1", "kind", "Secret", "metadata", metadata));
    type.ifPresent(each -> secret.put("type", each));
    secret.put("stringData", data);
    return YamlWriter.write(secret);
  }

  /**
   * Splits {@code kubectl get} output into Secret manifests by name, without server-generated
   * fields.
   */
  static Map<String, String> splitKubectlOutput(String text) {
    Map<String, String> secrets = new TreeMap<>();
    YamlNode answer = parseMapOrNull(text);
    if (answer == null) {
      return secrets;
    }
    List<YamlNode> items =
        answer.textAt("kind").equals("List") ? answer.itemsAt("items") : List.of(answer);
    for (YamlNode item : items) {
      if (item.textAt("kind").equals("Secret") && item.at("metadata") instanceof YamlMap named) {
        Map<String, Object> metadata = pickKeys(named, "name", "namespace", "labels");
        Map<String, Object> secret = pickKeys(item, "apiVersion", "kind", "type", "data");
        secret.put("metadata", metadata);
        secrets.put(named.textAt("name"), YamlWriter.write(secret));
      }
    }
    return secrets;
  }

  private static Map<String, Object> pickKeys(YamlNode node, String... keys) {
    Map<String, Object> chosen = new LinkedHashMap<>();
    for (String key : keys) {
      if (node.at(key) != null) {
        chosen.put(key, YamlTrees.toSortedTree(node.at(key)));
      }
    }
    return chosen;
  }

  /** Returns a copy of the Secret for another namespace, or empty if it is encrypted. */
  static Optional<String> copyToNamespace(String namespace, String text) {
    YamlNode secret = parseMapOrNull(text);
    if (secret == null || secret.at("sops") != null) {
      return Optional.empty();
    }
    Map<String, Object> metadata = pickKeys(secret.at("metadata"), "name", "labels");
    metadata.put("namespace", namespace);
    Map<String, Object> copy = pickKeys(secret, "apiVersion", "kind", "type", "data", "stringData");
    copy.put("metadata", metadata);
    return Optional.of(YamlWriter.write(copy));
  }

  /** Returns the keys in a Secret's {@code data} and {@code stringData}. */
  static Set<String> readKeys(String text) {
    Set<String> keys = new TreeSet<>();
    YamlNode secret = parseMapOrNull(text);
    for (String field : List.of("data", "stringData")) {
      if (secret != null && secret.at(field) instanceof YamlMap map) {
        keys.addAll(map.byName().keySet());
      }
    }
    return keys;
  }

  /** Returns a value from a Secret's {@code stringData} or, decoded, from its {@code data}. */
  static Optional<String> readValue(String text, String key) {
    YamlNode secret = parseMapOrNull(text);
    if (secret == null) {
      return Optional.empty();
    }
    String plain = secret.textAt("stringData", key);
    if (!plain.isEmpty()) {
      return Optional.of(plain);
    }
    try {
      byte[] value = Base64.getDecoder().decode(secret.textAt("data", key));
      return value.length == 0
          ? Optional.empty()
          : Optional.of(new String(value, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      // The value is not valid base64, for example because SOPS encrypted it.
      return Optional.empty();
    }
  }

  /** Returns the Secret's {@code client.properties}; empty if it has none. */
  static Properties readClientProperties(String text) throws IOException {
    Properties client = new Properties();
    client.load(new StringReader(readValue(text, "client.properties").orElse("")));
    return client;
  }

  /** Parses the text as a YAML map, or returns null if it is not a map. */
  private static YamlNode parseMapOrNull(String text) {
    return YamlReader.readSingleDocument("Secret", text, YamlLimits.MANIFESTS, new Findings())
        .filter(YamlMap.class::isInstance)
        .orElse(null);
  }
}
