package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.cluster.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Describes a new or reverted version of the generated admission policy. */
final class AdmissionPolicyChanges {
  private static final Pattern VERSIONED_FIELD = Pattern.compile(
      "spec\\.(validations|variables|matchConditions).*|metadata\\.(finalizers|annotations\\..*/(prune|sync-options))");

  /** The protection that each version has added. */
  private static final Map<AdmissionPolicyVersion, String> PROTECTIONS = new EnumMap<>(Map.of(
      AdmissionPolicyVersion.SECOND, "survives kubectl delete -k",
      AdmissionPolicyVersion.CURRENT, "rejects removing a broker before its drain is deployed"));

  private AdmissionPolicyChanges() {}

  static boolean dependsOnVersion(String field) {
    return VERSIONED_FIELD.matcher(field).matches();
  }

  /** Returns the gained or lost protections, if the object is a policy whose version changes. */
  static Optional<Detail> describeVersion(K8sObject was, K8sObject now) {
    if (!now.hasKind(AdmissionPolicyRenderer.POLICY_KIND)
        || !now.name().startsWith("kafka-k3s.")
        || versionOf(was) == versionOf(now)) {
      return Optional.empty();
    }
    List<String> effects = new ArrayList<>();
    PROTECTIONS.forEach((since, text) -> {
      boolean hadIt = versionOf(was).compareTo(since) >= 0;
      boolean hasIt = versionOf(now).compareTo(since) >= 0;
      if (hadIt != hasIt) {
        effects.add((hasIt ? "now " : "no longer ") + text);
      }
    });
    return Optional.of(Detail.of("version", String.join(", and ", effects)));
  }

  private static AdmissionPolicyVersion versionOf(K8sObject policy) {
    return AdmissionPolicyVersion.of(
        policy.node().at("metadata", "finalizers") != null,
        String.valueOf(YamlTrees.toSortedTree(policy.node())));
  }
}
