package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.kubernetes.ApiFields;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.KafkaMentions;
import java.util.Set;

/**
 * Detects tool configuration files that look like manifests but cannot be applied to an API server,
 * such as those for eksctl, kind, k3d, kubeadm, Skaffold and Backstage.
 */
final class ToolConfigDetector {
  private static final Set<String> STANDARD_FIELDS =
      Set.of("apiVersion", "kind", "metadata", "spec", "status", "data");

  private ToolConfigDetector() {}

  /** Returns whether an object is a tool's configuration file and not a Kubernetes resource. */
  static boolean isToolConfig(K8sObject object) {
    String version = object.node().textAt("apiVersion");
    if (ApiFields.instance().findSchema(version, object.kind()).isPresent()
        || object.group().equals(ApiGroups.KAFKA_YAML)
        || isOfKafkaOperator(object)) {
      return false;
    }
    // The API group of a custom resource is a domain name, so it contains a dot.
    return object.group().indexOf('.') < 0 && !isKubernetesGroup(object)
        || hasNonStandardMetadata(object)
        || hasNonStandardFields(object) && (object.name().isEmpty() || !isKubernetesGroup(object));
  }

  private static boolean isOfKafkaOperator(K8sObject object) {
    return object.group().contains(".") && KafkaMentions.foundIn(object.group());
  }

  private static boolean isKubernetesGroup(K8sObject object) {
    return ApiGroups.isBuiltIn(object.group()) || object.group().endsWith(".k8s.io");
  }

  /**
   * Returns whether an object has non-standard top-level fields. Custom resources use {@code spec}.
   */
  private static boolean hasNonStandardFields(K8sObject object) {
    return object.node().at("spec") == null
        && object.node().at("data") == null
        && !STANDARD_FIELDS.containsAll(object.node().byName().keySet());
  }

  /**
   * Returns whether {@code metadata} has a field that is neither a Kubernetes field nor a likely
   * typo of one.
   */
  private static boolean hasNonStandardMetadata(K8sObject object) {
    if (object.node().at("metadata") instanceof YamlMap metadata) {
      Set<String> fields = ApiFields.instance()
          .findSchema("v1", "ConfigMap")
          .orElseThrow()
          .fieldType("metadata")
          .fields()
          .keySet();
      for (String name : metadata.byName().keySet()) {
        if (!fields.contains(name) && NearestName.didYouMeanHint(name, fields).isEmpty()) {
          return true;
        }
      }
    }
    return false;
  }
}
