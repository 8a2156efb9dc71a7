package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.report.ReportFormat;
import io.github.kafkak3s.manifests.KubernetesNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of the {@code lint} goal.
 *
 * @param hosts the Kubernetes nodes of the target cluster, if the user specified them
 * @param failOn the lowest severity that fails the build, if set; the inner value is empty for
 *     {@code never}
 * @param subject a label for the linted input, such as {@code manifests=k8s}; empty when linting
 *     all environments of the default kafka.yaml
 * @param details whether to print every finding in full on the console
 */
public record LintOptions(
    Optional<List<KubernetesNode>> hosts,
    Optional<Optional<Severity>> failOn,
    Optional<Path> baseline,
    boolean updateBaseline,
    List<ReportFormat> formats,
    Path reports,
    String subject,
    boolean details) {
  /**
   * Returns all options as text. This method is written by hand, because the default
   * {@code toString} of a record is slow on first use and would delay a cached lint run.
   */
  @Override
  public String toString() {
    return List.of(hosts, failOn, baseline, updateBaseline, formats, reports, subject, details)
        .toString();
  }

  /** The options for the lint run in {@code generate}: fail on errors and write no reports. */
  public static final LintOptions FOR_GENERATE =
      withoutReports(Optional.empty(), Optional.of(Optional.of(Severity.ERROR)), Optional.empty());

  /** Returns options that write no reports. */
  public static LintOptions withoutReports(
      Optional<List<KubernetesNode>> hosts,
      Optional<Optional<Severity>> failOn,
      Optional<Path> baseline) {
    return new LintOptions(hosts, failOn, baseline, false, List.of(), Path.of("."), "", false);
  }
}
