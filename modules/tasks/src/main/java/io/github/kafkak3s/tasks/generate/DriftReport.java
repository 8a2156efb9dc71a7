package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.OutputComparison.ComparedFile;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports the differences between the output directory and the compiled manifests. */
record DriftReport(Project project) {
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

  /** Logs the outdated files, and returns the failure message. */
  String print(Compilation compilation, OutputComparison comparison) {
    List<ComparedFile> drift = comparison.driftedFiles();
    for (ComparedFile item : drift.subList(0, Math.min(MAX_LISTED_FILES, drift.size()))) {
      project
          .log()
          .error(project.paths().displayPath(item.path()) + " " + item.state().description());
    }
    if (drift.size() > MAX_LISTED_FILES) {
      project.log().error("… and " + (drift.size() - MAX_LISTED_FILES) + " more");
    }
    Optional<ComparedFile> unknownJar =
        drift.stream().filter(EditedManifests::hasUnknownJar).findFirst();
    if (unknownJar.isPresent()) {
      printDiff(comparison);
      return driftSummary(drift, describeUnknownJar(unknownJar.get()));
    }
    if (new SourceHistory(project).onlySourcesHaveChanged(compilation)) {
      String cause = "%s or a file that it includes has changed since the manifests were generated"
          .formatted(project.kafkaYamlDisplayPath());
      return driftSummary(drift, cause);
    }
    printDiff(comparison);
    List<String> fields = EditedManifests.findEditedFields(
        project.relativeOutputPath(), project.paths().modulePrefix(), compilation, drift);
    return driftSummary(drift, countByState(drift))
        + (fields.isEmpty() ? "" : editedFieldsHint(fields));
  }

  private void printDiff(OutputComparison comparison) {
    new OutputDirectory(project)
        .store()
        .diff(comparison, MAX_DIFF_LINES)
        .forEach(project.log()::error);
  }

  private String describeUnknownJar(ComparedFile file) {
    return String.join(
        "\n",
        "the jar in %s is neither from this build of the plugin (%s) nor from an earlier release."
            .formatted(
                project.paths().displayPath(file.path()), project.module().pluginVersion()),
        "The jar may come from another build of the plugin, or it was modified. Only the jars of releases are kept across builds.",
        "To keep the jar, use the build that generated it. The following command replaces the jar, so read its plan for restarts.");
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
   * Returns the failure message, which gives the cause, the files to remove manually and the
   * command to run. The message starts with a line break because Maven prints a long prefix before
   * it.
   */
  private String driftSummary(List<ComparedFile> drift, String cause) {
    StringBuilder summary = new StringBuilder("\n%s is out of date with %s: %s"
        .formatted(project.outputDisplayPath(), project.kafkaYamlDisplayPath(), cause));
    drift.stream()
        .filter(item -> !STATES_REPAIRED_BY_GENERATE.contains(item.state()))
        .limit(MAX_LISTED_FILES)
        .forEach(
            item -> summary.append("\nRemove or move " + project.paths().displayPath(item.path())));
    if (drift.stream().anyMatch(item -> item.state() == FileState.FOREIGN)) {
      summary
          .append(
              "\nIf a formatter has removed the header from a generated file, keep the file and make this its first line instead:\n")
          .append(GeneratedFileMarkers.HEADER);
    }
    if (drift.stream().anyMatch(item -> STATES_REPAIRED_BY_GENERATE.contains(item.state()))) {
      summary.append("\nRun: ").append(project.generateCommandLine());
    }
    return summary.toString();
  }

  private static String countByState(List<ComparedFile> drift) {
    Map<FileState, Long> counts = drift.stream()
        .collect(Collectors.groupingBy(ComparedFile::state, TreeMap::new, Collectors.counting()));
    List<String> words = new ArrayList<>();
    counts.forEach(
        (state, count) -> words.add(count + " " + state.name().toLowerCase(Locale.ROOT)));
    return String.join(", ", words);
  }
}
