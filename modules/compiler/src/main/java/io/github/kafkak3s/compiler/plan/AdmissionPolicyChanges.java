package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.previous.VersionReader;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import io.github.kafkak3s.compiler.version.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Part;
import io.github.kafkak3s.compiler.version.Version;
import io.github.kafkak3s.compiler.version.VolumeVersion;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a new or reverted version of the generated admission policy. */
final class AdmissionPolicyChanges {
  private static final Pattern VERSIONED_FIELD = Pattern.compile(
      "spec\\.(validations|variables|matchConditions|matchConstraints).*|metadata\\.(finalizers|annotations\\..*/(prune|sync-options))");

  private AdmissionPolicyChanges() {}

  static boolean dependsOnVersion(String field) {
    return VERSIONED_FIELD.matcher(field).matches();
  }

  /** Returns the gained or lost protections, if the object is a policy whose version changes. */
  static Optional<Detail> describeVersion(K8sObject was, K8sObject now) {
    if (!now.hasKind(AdmissionPolicyRenderer.POLICY_KIND) || !now.name().startsWith("kafka-k3s.")) {
      return Optional.empty();
    }
    AdmissionPolicyVersion from = VersionReader.policyVersionOf(was);
    AdmissionPolicyVersion to = VersionReader.policyVersionOf(now);
    String effects = Stream.concat(
            effectsBetween(Part.ADMISSION_POLICY, from, to),
            effectsBetween(Part.DECLARED_VOLUMES, volumeVersionOf(was), volumeVersionOf(now)))
        .collect(Collectors.joining(", and "));
    return effects.isEmpty() ? Optional.empty() : Optional.of(Detail.of("version", effects));
  }

  private static Stream<String> effectsBetween(Part part, Version from, Version to) {
    return Feature.describedBetween(part, from, to).stream()
        .map(feature -> (feature.isIn(to) ? "now " : "no longer ") + feature.effect());
  }

  private static VolumeVersion volumeVersionOf(K8sObject policy) {
    boolean checksUpdates =
        policy.node().itemsAt("spec", "matchConstraints", "resourceRules").stream()
            .map(rule -> rule.scalarsAt().stream().map(YamlScalar::text).toList())
            .anyMatch(values -> values.containsAll(List.of("UPDATE", "persistentvolumes")));
    return checksUpdates ? VolumeVersion.SECOND : VolumeVersion.FIRST;
  }
}
