package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.OutputComparison.ComparedFile;
import io.github.kafkak3s.operations.git.BaseCommit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Verifies that the committed manifests are up to date, and that the running cluster can accept
 * them. Prints the plan against the deployed commit.
 *
 * @param base the deployed commit, or null to read it from the CI environment
 * @param variables the environment variables of the build
 */
public record CheckTask(String base, Map<String, String> variables) {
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
  static final Set<FileState> STATES_REPAIRED_BY_GENERATE =
      EnumSet.of(FileState.MISSING, FileState.EDITED, FileState.STALE, FileState.LEFTOVER);

  public void run(CompileStep step) throws TaskFailureException {
    PlanStep.run(step, "check", (compilation, plan) -> check(step, compilation, plan));
  }

  private void check(CompileStep step, Compilation compilation, PlanStep plan)
      throws TaskFailureException {
    BaseCommitReader reader =
        new BaseCommitReader(step, Optional.ofNullable(base), new BaseCommit(variables));
    OutputComparison comparison = step.compareWithOutputDirectory(compilation);
    if (!comparison.isUpToDate()) {
      // Reviewers still get the plan of kafka.yaml, but the outdated files are the error to fix
      // first.
      reader
          .revision()
          .flatMap(reader::tryToRead)
          .ifPresent(
              deployed -> plan.compareAndPrint(deployed, compilation, Set.of(), new Findings()));
      throw new TaskFailureException(reportDrift(step, compilation, comparison));
    }
    step.log()
        .info(step.outputDisplayPath() + " is up to date with " + step.kafkaYamlDisplayPath());
    new DiskSpaceNotices(step).print(compilation);
    new UpgradeNotices(step).print(compilation);
    Optional<DeployedBundles> deployed = reader.read();
    if (deployed.isPresent()) {
      Findings findings = new Findings();
      plan.compareAndPrint(deployed.get(), compilation, Set.of(), findings);
      failOnBreakingChanges(step, deployed.get(), findings);
    }
  }

  /**
   * Rejects unsafe reverts, merges and manual edits, which bypass the checks of {@code generate}.
   */
  private static void failOnBreakingChanges(
      CompileStep step, DeployedBundles deployed, Findings findings) throws TaskFailureException {
    try {
      deployed.failOnErrors(step, findings);
    } catch (TaskFailureException e) {
      throw new TaskFailureException(
          "%s\nThis change is unsafe for a cluster that runs the manifests of %s. To correct or accept the change, restore the deployed manifests and generate them again: git restore --source=%s %s; %s"
              .formatted(
                  e.getMessage(),
                  deployed.name(),
                  deployed.name(),
                  ShellQuoting.quoteIfNeeded(step.outputDisplayPath()),
                  step.generateCommandLine()),
          e);
    }
  }

  /** Logs the outdated files, and returns the failure message. */
  private static String reportDrift(
      CompileStep step, Compilation compilation, OutputComparison comparison) {
    List<ComparedFile> drift = comparison.driftedFiles();
    for (ComparedFile item : drift.subList(0, Math.min(MAX_LISTED_FILES, drift.size()))) {
      step.log()
          .error(step.paths().displayPath(item.path()) + " " + item.state().description());
    }
    if (drift.size() > MAX_LISTED_FILES) {
      step.log().error("… and " + (drift.size() - MAX_LISTED_FILES) + " more");
    }
    step.store().diff(comparison, MAX_DIFF_LINES).forEach(step.log()::error);
    List<String> fields = EditedManifests.findEditedFields(
        step.relativeOutputPath(), step.paths().modulePrefix(), compilation, drift);
    return driftSummary(step, drift) + (fields.isEmpty() ? "" : editedFieldsHint(fields));
  }

  /**
   * Returns a hint that lists the kafka.yaml fields behind the edited values. Users must change
   * these fields, because {@code generate} overwrites edits to the manifests.
   */
  private static String editedFieldsHint(List<String> fields) {
    return "\nThat command overwrites the manifests. To keep your edits, make them in these fields of kafka.yaml:\n  "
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
