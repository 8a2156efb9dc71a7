package io.github.kafkak3s.lint.scope;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.SecretSource;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reference by name from one object to another.
 *
 * @param kind the kind of the target, or an empty string if the field does not imply a kind
 * @param namespace the namespace of the target, or an empty string if it is unspecified
 */
record Link(K8sObject source, String kind, String namespace, String name) {
  /** By Kubernetes' API conventions, a field such as {@code secretName} holds a name. */
  private static final String NAME_FIELD_SUFFIX = "Name";

  /**
   * Matches the fields, such as {@code issuerRef}, whose maps identify an object by {@code name}.
   */
  private static final Pattern REFERENCE_FIELD =
      Pattern.compile(".*(Refs?|[sS]ecrets?)|services?|subjects|configMap|to");

  /** Matches {@code ${provider:namespace/name:key}}, which Strimzi's config providers resolve. */
  private static final Pattern CONFIG_PROVIDER_REFERENCE = Pattern.compile(
      "\\$\\{(?<provider>[\\w.-]++):(?:(?<namespace>[a-z0-9-]++)/)?(?<name>[a-z0-9.-]++):");

  /** Returns the references of any object, including a custom resource with an unknown schema. */
  static List<Link> findAllIn(K8sObject object) {
    List<Link> links = new ArrayList<>();
    Optional<Workload> pods = podsOf(object);
    if (pods.isPresent()) {
      for (ObjectReference each : ObjectReference.findAllIn(pods.get())) {
        links.add(new Link(object, each.kind(), object.namespace(), each.name()));
      }
    } else if (!object.hasKind("CustomResourceDefinition")) {
      collect(object, "", object.node(), links);
    }
    if (object.group().equals(StrimziCluster.API_GROUP)) {
      object
          .node()
          .scalarsAt("spec")
          .forEach(value -> collectProviderReferences(object, value.text(), links));
    }
    return links;
  }

  private static void collectProviderReferences(K8sObject source, String text, List<Link> links) {
    Matcher reference = CONFIG_PROVIDER_REFERENCE.matcher(text);
    while (reference.find()) {
      // The user chooses the provider's alias, and often declares it in another object.
      String kind = reference.group("provider").startsWith("configmap") ? "ConfigMap" : "Secret";
      String namespace =
          Objects.requireNonNullElse(reference.group("namespace"), source.namespace());
      links.add(new Link(source, kind, namespace, reference.group("name")));
    }
  }

  /** Returns the pods of a workload, or of a custom resource with a pod template. */
  static Optional<Workload> podsOf(K8sObject object) {
    return object
        .asWorkload()
        .or(() ->
            Workload.ofUnsupportedKind(object).filter(each -> !each.containers().isEmpty()));
  }

  private static void collect(K8sObject source, String field, YamlNode node, List<Link> links) {
    if (field.endsWith(NAME_FIELD_SUFFIX)
        && !node.textAt().isEmpty()
        && !impliedKind(field).isEmpty()) {
      links.add(new Link(source, impliedKind(field), source.namespace(), node.textAt()));
    } else if (!node.textAt("name").isEmpty() && REFERENCE_FIELD.matcher(field).matches()) {
      String kind = node.textAt("kind");
      String namespace = node.textAt("namespace");
      links.add(new Link(
          source,
          kind.isEmpty() ? impliedKind(field) : kind,
          namespace.isEmpty() ? source.namespace() : namespace,
          node.textAt("name")));
    }
    node.entriesAt().forEach(entry -> collect(source, entry.name(), entry.value(), links));
    node.itemsAt().forEach(item -> collect(source, field, item, links));
  }

  private static String impliedKind(String field) {
    return switch (field) {
      case "secret",
          "secrets",
          "secretName",
          "secretRef",
          "secretKeyRef",
          "imagePullSecrets",
          "certificateRefs" -> "Secret";
      case "configMap", "configMapName", "configMapRef", "configMapKeyRef" -> "ConfigMap";
      case "service", "services", "serviceName", "backendRefs" -> "Service";
      case "claimName", "claimRef" -> "PersistentVolumeClaim";
      case "volumeName" -> "PersistentVolume";
      case "storageClassName" -> "StorageClass";
      case "issuerRef" -> "Issuer";
      case "parentRefs" -> "Gateway";
      default -> "";
    };
  }

  /** Returns the names under which links find an object, including the Secrets that it produces. */
  static Set<String> namesOf(K8sObject object) {
    Set<String> names = new HashSet<>(Set.of(object.name()));
    SecretSource.findAllIn(object).forEach(secret -> names.add(secret.name()));
    return names;
  }

  boolean pointsTo(K8sObject target) {
    if (kind.equals("Secret")) {
      return SecretSource.findAllIn(target).stream()
          .anyMatch(each -> each.produces(namespace, name));
    }
    return (kind.isEmpty() || target.hasKind(kind))
        && target.name().equals(name)
        && K8sObject.mayBeSameNamespace(target.namespace(), namespace);
  }
}
