package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;

/**
 * KK9008: points out the immutable fields of a StatefulSet. Generated bundles are skipped, because
 * {@code generate} reports changes to these fields as KK9501.
 */
public final class ImmutableFields implements WorkloadRule {
  private static final List<String> FIELDS =
      List.of("serviceName", "podManagementPolicy", "selector");

  @Override
  public void check(Workload workload, Reporter reporter) {
    if (!reporter.bundle().context().isGenerated()
        && !workload.object().isGenerated()
        && workload.object().hasKind("StatefulSet")
        && workload.object().node().at("spec") instanceof YamlMap spec) {
      List<SourceLocation> locations = spec.entries().stream()
          .filter(entry -> FIELDS.contains(entry.name()))
          .map(YamlMap.Entry::keyLocation)
          .toList();
      if (!locations.isEmpty()) {
        Reporter.FindingBuilder report = reporter
            .at(
                locations.get(0),
                "the fields serviceName, podManagementPolicy and selector of %s cannot be changed after the StatefulSet is created"
                    .formatted(workload.object().quotedName()))
            .consequence(
                "the API server rejects a change to these fields (422 Forbidden). The GitOps sync fails until you revert the change")
            .help(
                "before you change one of these fields, run kubectl delete statefulset --cascade=orphan, which keeps the pods running. Then sync again");
        locations.stream()
            .skip(1)
            .forEach(location -> report.related(location, "this field is also immutable"));
      }
    }
  }
}
