package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the ValidatingAdmissionPolicy that rejects changes that would stop the cluster or delete
 * its records, and the annotations that the policy compares.
 */
public final class AdmissionPolicyRenderer {
  private static final String API_VERSION = "admissionregistration.k8s.io/v1";
  public static final String POLICY_KIND = "ValidatingAdmissionPolicy";
  public static final String BINDING_KIND = "ValidatingAdmissionPolicyBinding";

  /**
   * The kinds whose updates the policy checks. Jobs are excluded because they are never updated.
   */
  private static final Set<String> CHECKED_KINDS = Set.of(
      "ConfigMap",
      "Deployment",
      "NetworkPolicy",
      "PodDisruptionBudget",
      "Service",
      "ServiceAccount",
      "StatefulSet");

  /**
   * The object kinds that Argo CD must prune last, so that the API server can reject the rest of a
   * change before anything is deleted. The set is kept small, because Argo CD delays pruning these
   * kinds until all other objects are healthy.
   */
  static final Set<String> KINDS_PRUNED_LAST =
      Set.of("PodDisruptionBudget", "Service", "StatefulSet");

  /**
   * The name of the admission policy variable that lists all breaking changes that had been
   * accepted when the policy was generated.
   */
  private static final String ACCEPTED_CHANGES_VARIABLE = "acceptedHere";

  private AdmissionPolicyRenderer() {}

  static GenericObject renderPolicy(Cluster cluster) {
    return new GenericObject(
        API_VERSION,
        POLICY_KIND,
        renderMetadata(cluster),
        GenericObject.parseSpec(renderSpecYaml(cluster)));
  }

  private static String renderSpecYaml(Cluster cluster) {
    String template =
        cluster.defaults().template(AdmissionPolicyRenderer.class, "admission-policy.yaml");
    if (cluster.hasDeclaredVolumes()) {
      template = template.replace("statefulsets/scale]", "statefulsets/scale, persistentvolumes]")
          + cluster.defaults().template(AdmissionPolicyRenderer.class, "volume-validation.yaml");
    }
    return fillPlaceholders(template, cluster);
  }

  public static String fillPlaceholders(String template, Cluster cluster) {
    return template
        .replace("@cluster@", cluster.name())
        .replace("@namespace@", cluster.namespace())
        .replace("@claims@", pvcNamePattern(cluster))
        .replace("@needed@", quotedRequiredObjects(cluster))
        .replace("@services@", quoteAndJoin(serviceNames(cluster)))
        .replace(
            "@pools@",
            quoteAndJoin(cluster.pools().stream()
                .flatMap(pool -> Stream.of(pool.objectName(), pool.configMapName()))
                .toList()));
  }

  static GenericObject renderBinding(Cluster cluster) {
    return new GenericObject(
        API_VERSION,
        BINDING_KIND,
        renderMetadata(cluster),
        Map.of("policyName", name(cluster), "validationActions", List.of("Deny")));
  }

  static boolean isCheckedByPolicy(Map<String, Object> object) {
    return YamlTrees.valueAt(object, "metadata", "annotations", MembershipAnnotations.PODS) != null;
  }

  /** Adds the policy's annotations to an already patched object. */
  static void annotate(
      Cluster cluster, LegacyOutputHooks compatibility, Map<String, Object> object) {
    String kind = String.valueOf(object.get("kind"));
    if (CHECKED_KINDS.contains(kind)) {
      MembershipAnnotations.addTo(object, cluster, compatibility.membershipAnnotations());
    }

    if (compatibility.isPrunedLast(kind)
        || kind.equals("ConfigMap") && isPoolConfigMap(cluster, object)) {
      Annotations.addIfAbsent(object, "argocd.argoproj.io/sync-options", "PruneLast=true");
    }
  }

  private static boolean isPoolConfigMap(Cluster cluster, Map<String, Object> object) {
    Object name = YamlTrees.valueAt(object, "metadata", "name");
    return cluster.pools().stream().anyMatch(pool -> pool.configMapName().equals(name));
  }

  /**
   * Writes the accepted breaking changes into the admission policy, so that the policy allows
   * deleting a pool once that change has been accepted.
   */
  static void recordAcceptedChanges(Map<String, Object> policy, String accepted) {
    if (POLICY_KIND.equals(policy.get("kind")) && policy.get("spec") instanceof Map<?, ?> old) {
      Map<String, Object> spec = Annotations.copyOf(old);
      Object accepting =
          Json.object("name", ACCEPTED_CHANGES_VARIABLE, "expression", "'" + accepted + "'");
      spec.computeIfPresent(
          "variables",
          (key, variables) -> ((List<?>) variables)
              .stream()
                  .map(each -> ACCEPTED_CHANGES_VARIABLE.equals(YamlTrees.valueAt(each, "name"))
                      ? accepting
                      : each)
                  .toList());
      policy.put("spec", spec);
    }
  }

  /**
   * Returns the name of the cluster-scoped policy and binding. It is unique because cluster and
   * namespace names cannot contain dots.
   */
  private static String name(Cluster cluster) {
    return "kafka-k3s." + cluster.namespace() + "." + cluster.name();
  }

  private static ObjectMeta renderMetadata(Cluster cluster) {
    ObjectMeta metadata = Labels.createMetadata(cluster, name(cluster));
    metadata.setNamespace(null);

    // The finalizer keeps the policy in place, so the cluster stays protected after kubectl delete
    // -k or the removal of an Argo CD Application or Flux Kustomization.
    metadata.setFinalizers(List.of("kafka-k3s/protection"));
    metadata.setAnnotations(Labels.withUserEntries(
        NamespaceRenderer.pruneProtectionAnnotations(), cluster.annotations()));
    return metadata;
  }

  /** Returns a regular expression for the PVC names that the StatefulSet controller creates. */
  private static String pvcNamePattern(Cluster cluster) {
    return cluster.pools().stream()
        .map(pool -> "(%s)-%s"
            .formatted(String.join("|", pool.storage().pvcTemplateNames()), pool.objectName()))
        .collect(Collectors.joining("|", "^(", ")-[0-9]+$"));
  }

  /**
   * Returns a quoted list of the objects that pods need in order to start and to find each other.
   */
  private static String quotedRequiredObjects(Cluster cluster) {
    List<String> needed = new ArrayList<>();
    for (Pool pool : cluster.pools()) {
      needed.add("configmaps/" + pool.configMapName());
      needed.add("statefulsets/" + pool.objectName());
    }
    if (JarConfigMapRenderer.needsNodeJar(cluster)) {
      JarConfigMapRenderer.configMapNames(cluster, BundledProgram.NODE)
          .forEach(name -> needed.add("configmaps/" + name));
    }
    serviceNames(cluster).forEach(name -> needed.add("services/" + name));
    return quoteAndJoin(needed);
  }

  private static List<String> serviceNames(Cluster cluster) {
    return List.of(ServiceRenderer.headlessName(cluster), ServiceRenderer.bootstrapName(cluster));
  }

  private static String quoteAndJoin(List<String> names) {
    return names.stream().map(name -> "'" + name + "'").collect(Collectors.joining(", "));
  }
}
