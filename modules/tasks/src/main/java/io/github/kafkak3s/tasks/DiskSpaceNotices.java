package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.RetentionCapacityCheck;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports clusters whose topics can outgrow their volumes. A notice never fails the build. */
public record DiskSpaceNotices(Project project) {
  /** Prints one warning for all bundles that have the same figures, once per build. */
  public void print(Compilation compilation) {
    OptionCatalogues catalogues = new OptionCatalogues();
    Map<String, List<String>> directories = new LinkedHashMap<>();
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
    directories.forEach((warning, names) -> "%s: %s\n  For other remedies, run: %s"
        .formatted(
            Texts.joinWithAnd(names),
            warning,
            project.module().explainRuleCommand(CompilerRules.UNBOUNDED_RETENTION.id()))
        .lines()
        .forEach(project.log()::warn));
  }
}
