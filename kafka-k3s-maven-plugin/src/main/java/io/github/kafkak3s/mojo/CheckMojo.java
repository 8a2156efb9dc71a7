package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.OutputComparison.ComparedFile;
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
 * Verifies that the committed manifests are up to date with kafka.yaml. The build fails if a
 * generated file was edited, is missing or is no longer needed, or if the manifests include an
 * unexpected file. In a pull request, the build also fails if the change would break the running
 * cluster, which can happen when a commit is reverted. This goal does not write any files and does
 * not require a Maven project.
 */
@Mojo(
    name = "check",
    defaultPhase = LifecyclePhase.VERIFY,
    requiresProject = false,
    threadSafe = true)
public final class CheckMojo extends AbstractClusterMojo {
  /**
   * The maximum number of diff lines to print, which is about one screen. To see the full diff,
   * users can run {@code generate} and then {@code git diff}.
   */
  private static final int MAX_DIFF_LINES = 50;

  private static final int MAX_LISTED_FILES = 20;

  /**
   * The kinds of difference that the {@code generate} goal can repair. The others need manual
   * cleanup, because that goal never removes the user's files.
   */
  private static final Set<FileState> STATES_REPAIRED_BY_GENERATE =
      EnumSet.of(FileState.MISSING, FileState.EDITED, FileState.STALE, FileState.LEFTOVER);

  /**
   * The directory that contains the generated manifests, relative to the project directory.
   * Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * The Git commit or branch that is currently deployed, for example {@code origin/main}. The goal
   * compares the manifests with this revision and fails if the changes would break the running
   * cluster. By default, the revision is read from the CI environment variables; in a pull request,
   * it is the target branch. If you set this parameter and the comparison is not possible, the
   * build fails. With the default revision, the goal only logs a warning in that case.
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
      Optional<Compilation> compilation = step.compileAndPrintFindings("check");
      if (compilation.isPresent()) {
        verifyManifestsAreUpToDate(step, compilation.get());
      }
    });
  }

  private void verifyManifestsAreUpToDate(CompileStep step, Compilation compilation)
      throws MojoFailureException {
    OutputComparison comparison = step.compareWithOutputDirectory(compilation);
    if (comparison.isUpToDate()) {
      getLog()
          .info(step.outputDisplayPath() + " is up to date with " + step.kafkaYamlDisplayPath());
      new BaseCommitComparison(step, Optional.ofNullable(base), new BaseCommit(variables))
          .failOnBreakingChanges(compilation);
      return;
    }
    List<ComparedFile> drift = comparison.driftedFiles();
    for (ComparedFile item : drift.subList(0, Math.min(MAX_LISTED_FILES, drift.size()))) {
      getLog().error(step.paths().displayPath(item.path()) + " " + item.state().description());
    }
    if (drift.size() > MAX_LISTED_FILES) {
      getLog().error("… and " + (drift.size() - MAX_LISTED_FILES) + " more");
    }
    step.store().diff(comparison, MAX_DIFF_LINES).forEach(getLog()::error);
    List<String> fields = EditedManifests.findEditedFields(
        step.relativeOutputPath(), step.paths().modulePrefix(), compilation, drift);
    throw new MojoFailureException(
        driftSummary(step, drift) + (fields.isEmpty() ? "" : editedFieldsHint(fields)));
  }

  /**
   * Returns a hint that lists the kafka.yaml fields behind the edited values. Users must change
   * these fields, because {@code generate} overwrites edits to the manifests.
   */
  private static String editedFieldsHint(List<String> fields) {
    return "\nIt overwrites the manifests. If they were edited, make the change in kafka.yaml instead:\n  "
        + fields.stream().limit(MAX_LISTED_FILES).collect(Collectors.joining("\n  "));
  }

  /**
   * Returns the failure message, which lists the number of files in each state, the files to remove
   * manually and the command to run. The message starts with a line break because Maven prints a
   * long prefix before it.
   */
  private static String driftSummary(CompileStep step, List<ComparedFile> drift) {
    Map<FileState, Long> counts = drift.stream()
        .collect(Collectors.groupingBy(ComparedFile::state, TreeMap::new, Collectors.counting()));
    List<String> words = new ArrayList<>();
    counts.forEach(
        (state, count) -> words.add(count + " " + state.name().toLowerCase(Locale.ROOT)));
    StringBuilder summary = new StringBuilder("\n%s is out of date with %s: %s"
        .formatted(
            step.outputDisplayPath(), step.kafkaYamlDisplayPath(), String.join(", ", words)));
    drift.stream()
        .filter(item -> !STATES_REPAIRED_BY_GENERATE.contains(item.state()))
        .limit(MAX_LISTED_FILES)
        .forEach(
            item -> summary.append("\nRemove or move " + step.paths().displayPath(item.path())));
    if (drift.stream().anyMatch(item -> STATES_REPAIRED_BY_GENERATE.contains(item.state()))) {
      summary.append("\nRun: ").append(step.generateCommandLine());
    }
    return summary.toString();
  }
}
