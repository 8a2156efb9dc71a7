package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.SpaceGuard;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Renders a pool's ConfigMap: a complete properties file per pod, client properties if needed, the
 * logging config, and the format script and policy.
 */
final class ConfigMapRenderer {
  private ConfigMapRenderer() {}

  static ConfigMap render(Cluster cluster, Pool pool, boolean hasSpaceGuard) {
    LoggingFile logging = LoggingFile.of(cluster, pool);
    Map<String, String> data = new LinkedHashMap<>();
    for (ClusterNode node : pool.nodes()) {
      Map<String, String> options = hasSpaceGuard ? withSpaceGuard(node.options()) : node.options();
      data.put(propertiesKey(node.podName()), PropertiesText.serialize(options));
    }
    if (cluster.security().isPresent()) {
      // Kafka's command-line tools in the pod need client properties to connect over TLS.
      data.put(
          ProvisionState.CLIENT_PROPERTIES_KEY, ProvisionState.renderClientProperties(cluster));
    }
    data.put(logging.key(), logging.text());
    data.putAll(Mode.of(cluster).scripts(pool));
    return createConfigMap(cluster, pool.configMapName(), data);
  }

  /**
   * Returns a broker's properties with the space guard as the authorizer. The class is in this file
   * and not in the pod's arguments, so that a pod always copies it together with a {@code node.jar}
   * that has the class, and so that a patch can set another authorizer.
   */
  private static Map<String, String> withSpaceGuard(Map<String, String> options) {
    SpaceGuard.Authorizer guard = options.containsKey(AuthorizerSettings.CLASS_NAME_PROPERTY)
        ? SpaceGuard.Authorizer.WITH_ACLS
        : SpaceGuard.Authorizer.WITHOUT_ACLS;
    Map<String, String> guarded = new LinkedHashMap<>(options);
    guarded.put(AuthorizerSettings.CLASS_NAME_PROPERTY, guard.className());
    return guarded;
  }

  /** Creates a ConfigMap with the cluster's namespace, labels and annotations. */
  static ConfigMap createConfigMap(Cluster cluster, String name, Map<String, String> data) {
    ConfigMap map = new ConfigMap();
    map.setMetadata(Labels.createMetadata(cluster, name));
    map.setData(data);
    return map;
  }

  /**
   * Returns the ConfigMap key of a pod's properties file. {@code podName} may be a variable
   * reference such as {@code $(POD_NAME)}.
   */
  static String propertiesKey(String podName) {
    return podName + ".properties";
  }
}
