package io.github.kafkak3s.manifests.bundle;

import static io.github.kafkak3s.core.diagnostics.InputRules.UNMANAGED_OUTPUT_FILE;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNWRITABLE_OUTPUT;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the output directory with the compiled files and updates it.
 *
 * <p>An interrupted write never leaves a partial file. A rejected write or a full disk changes
 * nothing. Files that the plugin did not generate are never modified, and symbolic links out of the
 * output directory are never followed.
 *
 * @param output the output directory, which need not exist
 * @param displayName the path to show in messages, with {@code /} as separator
 */
public record BundleStore(Path output, String displayName) {

  /**
   * Compares the output directory with the compiled files, without writing anything.
   *
   * @param findings receives KK0014 if a file cannot be read
   * @return the comparison, or empty if an error was reported
   */
  public Optional<OutputComparison> compare(GeneratedOutput generatedOutput, Findings findings) {
    OutputComparer comparison = new OutputComparer(output, displayName);
    try {
      return Optional.of(comparison.compareWith(generatedOutput));
    } catch (IOException e) {
      findings.add(
          UNWRITABLE_OUTPUT,
          SourceLocation.ofFile(comparison.currentFileName()),
          "this cannot be read: " + YamlSource.describeError(e),
          "");
      return Optional.empty();
    }
  }

  /**
   * Writes missing and changed files, then removes generated files that are no longer needed.
   *
   * <p>All content is first written to temporary files next to the targets, so a full disk changes
   * nothing. The files are then renamed, with each bundle's kustomization last.
   *
   * @param findings receives KK0015 for each conflicting file that the plugin did not generate, and
   *     KK0014 with the progress made after an I/O error
   * @return the result, or empty if an error was reported
   */
  public Optional<WriteResult> write(OutputComparison comparison, Findings findings) {
    if (reportConflicts(comparison, findings)) {
      return Optional.empty();
    }
    AtomicFileWriter write = new AtomicFileWriter();
    try {
      write.applyChanges(comparison);
      return Optional.of(
          new WriteResult(write.writtenFiles(), comparison.unchangedCount(), write.removedFiles()));
    } catch (IOException e) {
      write.deleteStagedFiles();
      findings.add(
          UNWRITABLE_OUTPUT,
          SourceLocation.ofFile(write.currentFileName()),
          "this path cannot be %s (%s). So far, %s"
              .formatted(
                  write.currentOperation(), YamlSource.describeError(e), write.describeProgress()),
          write.writtenFiles().isEmpty()
              ? "fix the cause, and run the goal again. Nothing was changed"
              : "fix the cause, and run the goal again. No file is half-written");
      return Optional.empty();
    }
  }

  /**
   * Returns a unified diff from the generated files on disk ({@code -}) to the compiled files
   * ({@code +}).
   *
   * @param maxLines the maximum total number of lines; a truncated diff ends with a marker line
   */
  public List<String> diff(OutputComparison comparison, int maxLines) {
    List<String> lines = new ArrayList<>();
    for (OutputComparison.ComparedFile item : comparison.files()) {
      if (item.state() == FileState.EDITED && lines.size() <= maxLines) {
        try {
          lines.addAll(LineDiff.unifiedDiff(
              item.name(), Files.readAllBytes(item.path()), "compiled", item.compiledText()));
        } catch (IOException e) {
          lines.add("--- " + item.name() + ": cannot be read: " + YamlSource.describeError(e));
        }
      }
    }
    if (lines.size() <= maxLines) {
      return lines;
    }
    List<String> first = new ArrayList<>(lines.subList(0, maxLines - 1));
    first.add("… and more");
    return first;
  }

  private static boolean reportConflicts(OutputComparison comparison, Findings findings) {
    int before = findings.errorCount();
    for (OutputComparison.ComparedFile item : comparison.files()) {
      SourceLocation location = SourceLocation.ofFile(item.name());
      String message = "this " + item.state().description();
      switch (item.state()) {
        case FOREIGN ->
          findings.add(
              UNMANAGED_OUTPUT_FILE,
              location,
              message,
              "move it to another location, or set kafka-k3s.outputDirectory to another directory. No files were written");
        case LINK ->
          findings.add(
              UNMANAGED_OUTPUT_FILE,
              location,
              message,
              "remove the link, or set kafka-k3s.outputDirectory to the directory that it points to. No files were written");
        case BLOCKED ->
          findings.add(
              UNWRITABLE_OUTPUT,
              location,
              message,
              "move it to another location. No files were written");
        default -> {}
      }
    }
    return findings.errorCount() > before;
  }
}
