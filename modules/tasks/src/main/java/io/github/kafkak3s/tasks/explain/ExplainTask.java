package io.github.kafkak3s.tasks.explain;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.operations.runbook.AgentVariant;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ShellQuoting;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Prints a rule's documentation or a page of the manual, adapted to the clusters of the build. Each
 * parameter of the goal is null if it is not set.
 *
 * @param clusters every kafka.yaml of the build, with its output directory; called only for a page
 *     that depends on the cluster
 */
public record ExplainTask(
    BuildModule module, String environment, String pod, Supplier<List<Project>> clusters) {

  public void run(String rule, String page) throws TaskFailureException {
    if (page != null) {
      printPage(page);
      return;
    }
    if (rule == null) {
      throw new TaskFailureException(
          "Choose what to explain. For a rule, pass its id or name, such as"
              + " -Drule=KK3501. For a page of the manual, pass its name, such as -Dpage=backup");
    }
    Optional<RuleTable.Row> found = RuleTable.find(rule);
    if (found.isEmpty()) {
      String hint = NearestName.didYouMeanHint(rule, RuleTable.slugs());
      throw new TaskFailureException(
          "no rule is named \"" + rule + "\"" + (hint.isEmpty() ? "" : "; " + hint));
    }
    printPage(found.get().rule().pageFileName());
  }

  private void printPage(String givenName) throws TaskFailureException {
    String name = ManualPages.canonicalName(givenName);
    ClusterPage clusterPage = new ClusterPage(module, name, environment, pod);
    String text = Diagrams.replaceWithDescriptions(readForMode(givenName, clusterPage));
    printEvenIfQuiet(OutdatedBundleWarning.forPage(name, environment, clusters));
    printEvenIfQuiet(
        GitOpsPage.NAME.equals(name + ".md")
            ? GitOpsPage.fillForCurrentBuild(text, module, clusters.get())
            : clusterPage.fillInClusterNames(text, this::findClustersOfAllModules));
  }

  /** Returns the page for the selected clusters' mode, unless the name requests the agent's. */
  private String readForMode(String givenName, ClusterPage clusterPage)
      throws TaskFailureException {
    String mainPage = ManualPages.readPage(clusterPage.page());
    Optional<String> agentVariant = ManualPages.readAgentVariant(clusterPage.page());
    if (agentVariant.isEmpty()) {
      return mainPage;
    }
    if (ManualPages.namesAgentVariant(givenName)) {
      return agentVariant.get();
    }
    List<CommittedManifests> all = findClustersOfAllModules();
    if (clusterPage.allRunAgent(all)) {
      return agentVariant.get();
    }
    return clusterPage.allOmitAgent(all) ? AgentVariant.withoutLinkToVariant(mainPage) : mainPage;
  }

  /** Returns the clusters of all modules, from the committed manifests or else from kafka.yaml. */
  private List<CommittedManifests> findClustersOfAllModules() {
    Map<Path, List<CommittedManifests>> byDirectory = new LinkedHashMap<>();
    for (Project project : clusters.get()) {
      byDirectory.computeIfAbsent(
          project.outputDirectory(), path -> ClusterPage.findGeneratedClusters(project));
    }
    return byDirectory.values().stream().flatMap(List::stream).toList();
  }

  /**
   * Prints the text even if Maven runs in quiet mode ({@code -q}), because the text is the only
   * result of this goal.
   */
  private void printEvenIfQuiet(String text) {
    ShellQuoting.quoteProperties(text)
        .lines()
        .forEach(module.log().isInfoEnabled() ? module.log()::info : Console.stdout()::println);
  }
}
