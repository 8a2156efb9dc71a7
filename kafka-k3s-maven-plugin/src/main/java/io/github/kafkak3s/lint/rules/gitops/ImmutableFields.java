package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.Place;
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
        && workload.object().hasKind("StatefulSet")
        && workload.object().node().at("spec") instanceof YamlMap spec) {
      List<Place> places = spec.entries().stream()
          .filter(entry -> FIELDS.contains(entry.name()))
          .map(YamlMap.Entry::keyPlace)
          .toList();
      if (!places.isEmpty()) {
        Reporter.FindingBuilder report = reporter
            .at(
                places.get(0),
                "serviceName, podManagementPolicy and selector of %s are immutable"
                    .formatted(workload.object().displayName()))
            .consequence(
                "the API server rejects a change (422 Forbidden), and the sync fails until it is"
                    + " reverted")
            .help("run kubectl delete statefulset --cascade=orphan before you change one, then"
                + " sync");
        places.stream().skip(1).forEach(place -> report.related(place, "also immutable"));
      }
    }
  }
}
