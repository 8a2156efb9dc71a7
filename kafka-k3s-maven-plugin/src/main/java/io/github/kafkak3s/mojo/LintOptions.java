package io.github.kafkak3s.mojo;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.report.ReportFormat;
import io.github.kafkak3s.manifests.KubernetesNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of {@code lint}.
 *
 * @param hosts the Kubernetes nodes, if set
 * @param failOn the lowest severity that fails the build, if set; the inner value is empty for
 *     {@code never}
 * @param baseline the baseline file
 * @param updateBaseline whether to rewrite the baseline
 * @param formats the report formats to write
 * @param reports the report directory
 * @param subject the lint input, such as {@code manifests=k8s}; empty for the whole default
 *     kafka.yaml
 * @param details whether to print full details on the console
 */
record LintOptions(
    Optional<List<KubernetesNode>> hosts,
    Optional<Optional<Severity>> failOn,
    Optional<Path> baseline,
    boolean updateBaseline,
    List<ReportFormat> formats,
    Path reports,
    String subject,
    boolean details) {
  /**
   * Returns all options as text. This method is explicit because the compiler-generated
   * {@code toString} of a record takes too long to initialize for a cached lint run.
   */
  @Override
  public String toString() {
    return List.of(hosts, failOn, baseline, updateBaseline, formats, reports, subject, details)
        .toString();
  }

  /** The options for the lint run in {@code generate}: fail on errors and write no reports. */
  static final LintOptions FOR_GENERATE =
      withoutReports(Optional.empty(), Optional.of(Optional.of(Severity.ERROR)), Optional.empty());

  /** Returns options that write no reports. */
  static LintOptions withoutReports(
      Optional<List<KubernetesNode>> hosts,
      Optional<Optional<Severity>> failOn,
      Optional<Path> baseline) {
    return new LintOptions(hosts, failOn, baseline, false, List.of(), Path.of("."), "", false);
  }
}
