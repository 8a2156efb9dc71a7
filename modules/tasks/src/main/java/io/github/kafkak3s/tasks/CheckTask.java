package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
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
 * them.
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
  private static final Set<FileState> STATES_REPAIRED_BY_GENERATE =
      EnumSet.of(FileState.MISSING, FileState.EDITED, FileState.STALE, FileState.LEFTOVER);

  public void run(CompileStep step) throws TaskFailureException {
    Optional<Compilation> compilation = step.compileAndPrintFindings("check");
    if (compilation.isPresent()) {
      verifyManifestsAreUpToDate(step, compilation.get());
    }
  }

  private void verifyManifestsAreUpToDate(CompileStep step, Compilation compilation)
      throws TaskFailureException {
    OutputComparison comparison = step.compareWithOutputDirectory(compilation);
    if (comparison.isUpToDate()) {
      step.log()
          .info(step.outputDisplayPath() + " is up to date with " + step.kafkaYamlDisplayPath());
      new BaseCommitComparison(step, Optional.ofNullable(base), new BaseCommit(variables))
          .failOnBreakingChanges(compilation);
      return;
    }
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
    throw new TaskFailureException(
        driftSummary(step, drift) + (fields.isEmpty() ? "" : editedFieldsHint(fields)));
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
