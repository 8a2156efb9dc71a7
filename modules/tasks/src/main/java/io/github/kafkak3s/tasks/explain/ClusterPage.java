package io.github.kafkak3s.tasks.explain;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.operations.runbook.RunbookPage;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Adapts a documentation page to the project's cluster by replacing the example names with the real
 * ones.
 *
 * @param page the page name, for example {@code replace-a-disk}
 * @param environment the selected environment, or null if none is selected
 * @param pod the pod that the commands apply to, or null to print a placeholder
 */
record ClusterPage(BuildModule module, String page, String environment, String pod) {
  /**
   * Returns the module's generated clusters. The committed manifests are preferred, because they
   * describe what is deployed. If there are none yet, kafka.yaml is compiled instead.
   */
  static List<CommittedManifests> findGeneratedClusters(Project project) {
    Findings ignored = new Findings();
    List<CommittedManifests> committed = Files.isDirectory(project.outputDirectory())
        ? CommittedManifests.find(project.outputDirectory(), project.relativeOutputPath(), ignored)
        : List.of();
    if (!committed.isEmpty() || !KafkaYaml.exists(project.file())) {
      return committed.stream().filter(CommittedManifests::isGenerated).toList();
    }
    return new CompileStep(project)
        .compile("explain", ignored).map(Compilation::bundles).orElse(List.of()).stream()
            .map(
                bundle -> CommittedManifests.of(new OutputDirectory(project).readManifests(bundle)))
            .toList();
  }

  /**
   * Adapts a page to the selected cluster. A runbook is adapted throughout, and a rule page only in
   * its commands. Other pages keep their example names, and the clusters are not read.
   */
  String fillInClusterNames(String text, Supplier<List<CommittedManifests>> clusters)
      throws TaskFailureException {
    boolean isRunbook = RunbookPage.isRunbook(page);
    if (!isRunbook && !RunbookPage.hasCommands(text)) {
      return text;
    }
    if (!isRunbook && !isRulePage()) {
      return "The commands on this page use example names. Replace them with your own.\n\n" + text;
    }
    List<CommittedManifests> chosen = select(clusters.get());
    if (environment != null && chosen.isEmpty()) {
      throw new TaskFailureException(
          "kafka-k3s.environment: there is no cluster for the environment " + environment);
    }
    if (chosen.size() != 1) {
      return chosen.isEmpty() ? text : exampleNamesNotice(chosen) + text;
    }
    CommittedManifests cluster = chosen.get(0);
    if (pod != null && !cluster.isKafkaPod(pod)) {
      throw new TaskFailureException("The cluster in " + cluster.directory() + " has no pod " + pod
          + ". Set -Dpod to one of its Kafka pods");
    }
    Optional<String> failed = Optional.ofNullable(pod);
    return isRunbook
        ? RunbookPage.adaptRunbook(page, text, cluster.bundle(), failed)
        : RunbookPage.adaptCommands(text, cluster.bundle(), failed);
  }

  /** Returns whether at least one cluster is selected, and all selected clusters have the agent. */
  boolean allRunAgent(List<CommittedManifests> clusters) {
    List<CommittedManifests> chosen = select(clusters);
    return !chosen.isEmpty() && chosen.stream().noneMatch(CommittedManifests::omitsAgent);
  }

  /** Returns whether at least one cluster is selected, and no selected cluster has the agent. */
  boolean allOmitAgent(List<CommittedManifests> clusters) {
    List<CommittedManifests> chosen = select(clusters);
    return !chosen.isEmpty() && chosen.stream().allMatch(CommittedManifests::omitsAgent);
  }

  private List<CommittedManifests> select(List<CommittedManifests> clusters) {
    return clusters.stream()
        .filter(each -> environment == null || each.environment().equals(environment))
        .filter(each -> !each.brokers().isEmpty())
        .toList();
  }

  private boolean isRulePage() {
    return RuleTable.rows().stream()
        .anyMatch(row -> row.rule().pageFileName().equals(page + ".md"));
  }

  private String exampleNamesNotice(List<CommittedManifests> clusters) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("page", page);
    options.put("kafka-k3s.environment", clusters.get(0).environment());
    return "This page uses example names, because you have %s clusters. To see the names of one cluster, run: %s\n\n"
        .formatted(clusters.size(), module.goalCommand("explain", options));
  }
}
