package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.manifests.bundle.Comparison;
import io.github.kafkak3s.manifests.bundle.Comparison.Item;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.operations.git.BaseCommit;
import java.io.File;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Fails the build if the committed manifests are out of date with kafka.yaml, that is, if files are
 * edited, missing, obsolete or unexpected. In a pull request, also fails if the change would break
 * the running cluster, as reverting a commit can. Writes no files. Does not require a Maven
 * project.
 */
@Mojo(
    name = "check",
    defaultPhase = LifecyclePhase.VERIFY,
    requiresProject = false,
    threadSafe = true)
public final class CheckMojo extends AbstractClusterMojo {
  /** Limits the diff to one screen. {@code git diff} shows the rest after {@code generate}. */
  private static final int DIFF_LINES = 50;

  private static final int LISTED_FILES = 20;

  /** The file states that {@code generate} repairs. It never removes user files. */
  private static final Set<FileState> REPAIRABLE =
      EnumSet.of(FileState.MISSING, FileState.EDITED, FileState.STALE, FileState.LEFTOVER);

  /**
   * The directory that contains the manifests, relative to the project. Default: {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * The commit or branch that is currently deployed, for example {@code origin/main}. The build
   * fails if a change since then would break the running cluster. Default: the pull request's
   * target branch or the default branch, read from CI environment variables. If the comparison is
   * not possible, the build fails when this parameter is set and logs a warning otherwise.
   */
  @Parameter(property = "kafka-k3s.base")
  private String base;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.check.skip", defaultValue = "false")
  private boolean skipCheck;

  private Map<String, String> variables = System.getenv();

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    forEachKafkaYaml("check", skipCheck, outputDirectory, step -> {
      Optional<Compilation> compilation = step.run("check");
      if (compilation.isPresent()) {
        compare(step, compilation.get());
      }
    });
  }

  private void compare(CompileStep step, Compilation compilation) throws MojoFailureException {
    Comparison comparison = step.compareWithOutputDirectory(compilation);
    if (comparison.isClean()) {
      getLog().info(step.displayOutput() + " is up to date with " + step.displayFile());
      new BaseComparison(step, Optional.ofNullable(base), new BaseCommit(variables))
          .compare(compilation);
      return;
    }
    List<Item> drift = comparison.driftedFiles();
    for (Item item : drift.subList(0, Math.min(LISTED_FILES, drift.size()))) {
      getLog().error(step.paths().displayPath(item.path()) + " " + item.state().description());
    }
    if (drift.size() > LISTED_FILES) {
      getLog().error("… and " + (drift.size() - LISTED_FILES) + " more");
    }
    step.store().diff(comparison, DIFF_LINES).forEach(getLog()::error);
    List<String> fields = EditedManifests.findEditedFields(
        step.outputName(), step.paths().prefix(), compilation, drift);
    throw new MojoFailureException(
        driftSummary(step, drift) + (fields.isEmpty() ? "" : editedFieldsHint(fields)));
  }

  /**
   * Lists the kafka.yaml fields to change instead of the manifests, which {@code generate}
   * overwrites.
   */
  private static String editedFieldsHint(List<String> fields) {
    return "\nIt overwrites the manifests. If they were edited, make the change in kafka.yaml instead:\n  "
        + fields.stream().limit(LISTED_FILES).collect(Collectors.joining("\n  "));
  }

  /**
   * Returns the failure message: file counts by state, files to remove manually, and the command to
   * run. It starts with a line break because Maven prints a long prefix before it.
   */
  private static String driftSummary(CompileStep step, List<Item> drift) {
    Map<FileState, Long> counts = drift.stream()
        .collect(Collectors.groupingBy(Item::state, TreeMap::new, Collectors.counting()));
    List<String> words = new ArrayList<>();
    counts.forEach(
        (state, count) -> words.add(count + " " + state.name().toLowerCase(Locale.ROOT)));
    StringBuilder summary = new StringBuilder("\n%s is out of date with %s: %s"
        .formatted(step.displayOutput(), step.displayFile(), String.join(", ", words)));
    drift.stream()
        .filter(item -> !REPAIRABLE.contains(item.state()))
        .limit(LISTED_FILES)
        .forEach(
            item -> summary.append("\nRemove or move " + step.paths().displayPath(item.path())));
    if (drift.stream().anyMatch(item -> REPAIRABLE.contains(item.state()))) {
      summary.append("\nRun: ").append(step.repairCommand());
    }
    return summary.toString();
  }
}
