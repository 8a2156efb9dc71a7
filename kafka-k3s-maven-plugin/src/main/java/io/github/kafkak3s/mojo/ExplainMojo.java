package io.github.kafkak3s.mojo;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.operations.status.CommittedManifests;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/**
 * Prints the documentation of a lint rule, or a page of the manual. A rule's documentation
 * describes the problem and its consequence, gives an example, and explains how to fix the problem
 * and when to suppress the rule. If the project defines a cluster, the example commands are adapted
 * to that cluster's names, ports and settings. This goal does not require a Maven project or
 * network access.
 */
@Mojo(name = "explain", requiresProject = false, aggregator = true, threadSafe = true)
public final class ExplainMojo extends AbstractClusterMojo {
  /**
   * The id or name of the rule to explain, for example {@code KK3501} or {@code no-write-slack}.
   */
  @Parameter(property = "rule")
  private String rule;

  /** The name of the manual page to print, for example {@code replace-a-disk}. */
  @Parameter(property = "page")
  private String page;

  /**
   * The name of the pod that the printed commands should apply to, for example the pod whose disk
   * has failed. Defaults to a controller pod, such as {@code kafka-2}.
   */
  @Parameter(property = "pod")
  private String pod;

  /**
   * The directory that contains the generated manifests, relative to the project directory.
   * Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.explain.skip", defaultValue = "false")
  private boolean skipExplain;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    if (isSkippedInAllModules("explain", ExplainMojo.class, goal -> goal.skipExplain)) {
      return;
    }
    if (page != null) {
      printPage(page);
      return;
    }
    if (rule == null) {
      throw new MojoFailureException("name the rule, by its id or its name: -Drule=KK3501");
    }
    Optional<RuleTable.Row> found = RuleTable.find(rule);
    if (found.isEmpty()) {
      String hint = NearestName.didYouMeanHint(rule, RuleTable.slugs());
      throw new MojoFailureException(
          "no rule is named \"" + rule + "\"" + (hint.isEmpty() ? "" : "; " + hint));
    }
    printPage(found.get().rule().pageFileName());
  }

  private void printPage(String givenName) throws MojoFailureException {
    String name = ManualPages.canonicalName(givenName);
    String text = ManualPages.readPage(name);
    printEvenIfQuiet(
        GitOpsPage.NAME.equals(name + ".md")
            ? GitOpsPage.fillForCurrentBuild(text, module())
            : new ClusterPage(module(), name, environment, pod)
                .fillInClusterNames(text, this::findClustersOfAllModules));
  }

  /** Returns the clusters of all modules, from the committed manifests or else from kafka.yaml. */
  private List<CommittedManifests> findClustersOfAllModules() {
    Map<Path, List<CommittedManifests>> clusters = new LinkedHashMap<>();
    for (MavenProject project : module().session().getProjects()) {
      BuildModule module = module().forProject(project);
      File output = project == module().project()
          ? outputDirectory
          : module.pom().outputDirectoryOf(PomConfiguration.CLI_EXECUTION_ID).toFile();
      CompileStep step =
          new CompileStep(module, project == module().project() ? file : null, output, null);
      clusters.computeIfAbsent(
          step.outputDirectory(), path -> ClusterPage.findGeneratedClusters(step));
    }
    return clusters.values().stream().flatMap(List::stream).toList();
  }

  /**
   * Prints the text even if Maven runs in quiet mode ({@code -q}), because the text is the only
   * result of this goal.
   */
  private void printEvenIfQuiet(String text) {
    text.lines().forEach(getLog().isInfoEnabled() ? getLog()::info : Console.stdout()::println);
  }
}
