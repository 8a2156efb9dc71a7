package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.RetentionCapacityCheck;
import io.github.kafkak3s.compiler.cluster.RetentionCapacityCheck.DerivedLimitWarning;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports clusters whose topics can outgrow their volumes. A notice is not a lint warning, so it
 * does not fail a build with {@code failOn=warning}.
 */
public record DiskSpaceNotices(Project project) {
  /** Returns the notices as infos, so that the summary and the reports of lint include them. */
  public static List<Finding> asFindings(Compilation compilation) {
    OptionCatalogues catalogues = new OptionCatalogues();
    List<Finding> findings = new ArrayList<>();
    for (Cluster cluster : compilation.clusters().values()) {
      RetentionCapacityCheck.warnAboutDerivedLimit(cluster, catalogues)
          .map(warning -> new Finding(
                  CompilerRules.UNBOUNDED_RETENTION,
                  Severity.INFO,
                  cluster.file().tree().keyLocationOf("spec", "topics"),
                  warning.excess(),
                  String.join(" ", warning.advice()))
              .withConsequence("full disks stop all writes"))
          .filter(finding -> !findings.contains(finding))
          .ifPresent(findings::add);
    }
    return findings;
  }

  /** Prints one warning for all bundles that have the same figures, once per build. */
  public void print(Compilation compilation) {
    OptionCatalogues catalogues = new OptionCatalogues();
    Map<DerivedLimitWarning, List<String>> directories = new LinkedHashMap<>();
    for (Cluster cluster : compilation.clusters().values()) {
      RetentionCapacityCheck.warnAboutDerivedLimit(cluster, catalogues)
          .filter(warning -> project
              .module()
              .isFirstInBuild(
                  "disk space of " + project.outputDirectory().resolve(cluster.directory())))
          .ifPresent(warning -> directories
              .computeIfAbsent(warning, any -> new ArrayList<>())
              .add(project.outputDisplayPath() + "/" + cluster.directory()));
    }
    directories.forEach((warning, names) ->
        "%s: %s. Full disks stop all writes.\n  %s\n  For other remedies, run: %s"
            .formatted(
                Texts.joinWithAnd(names),
                warning.excess(),
                String.join("\n  ", warning.advice()),
                project.module().explainRuleCommand(CompilerRules.UNBOUNDED_RETENTION.id()))
            .lines()
            .forEach(project.log()::warn));
  }
}
