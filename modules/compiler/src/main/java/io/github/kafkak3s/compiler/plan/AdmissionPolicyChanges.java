package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.previous.VersionReader;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import io.github.kafkak3s.compiler.version.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Part;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes a new or reverted version of the generated admission policy. */
final class AdmissionPolicyChanges {
  private static final Pattern VERSIONED_FIELD = Pattern.compile(
      "spec\\.(validations|variables|matchConditions).*|metadata\\.(finalizers|annotations\\..*/(prune|sync-options))");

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
    String effects = Feature.describedBetween(Part.ADMISSION_POLICY, from, to).stream()
        .map(feature -> (feature.isIn(to) ? "now " : "no longer ") + feature.effect())
        .collect(Collectors.joining(", and "));
    return from == to ? Optional.empty() : Optional.of(Detail.of("version", effects));
  }
}
