package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.lint.fix.KafkaYamlFixer;
import io.github.kafkak3s.lint.fix.LintOutcome;
import io.github.kafkak3s.manifests.bundle.LineDiff;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Applies automatic fixes to a kafka.yaml and its team files on disk, and logs each edit. */
public record FixTask(Project project, LintOptions options) {
  /**
   * Returns a function that compiles and lints the given kafka.yaml content, for all environments
   * and without a baseline.
   *
   * @param file the absolute path of kafka.yaml
   * @param outputName the output directory, relative to the project
   */
  public static Function<String, LintOutcome> createLinter(
      ProjectPaths paths, LintOptions options, Path file, String outputName) {
    return text ->
        lint(paths, options, new SourceFiles(paths.base(), file, Map.of(file, text)), outputName);
  }

  private static LintOutcome lint(
      ProjectPaths paths, LintOptions options, SourceFiles sources, String outputName) {
    Findings findings = new Findings();
    Optional<Compilation> compilation = KafkaCompiler.compile(
        sources,
        CommittedBundles.of(paths.base().resolve(outputName), outputName),
        CompileOptions.NONE,
        findings);
    if (compilation.isEmpty()) {
      return new LintOutcome(false, findings.sorted(), Set.of());
    }
    BundleLinter lint =
        new BundleLinter(options, RegisteredRule.all(), Baseline.empty(), LintMode.GATE);
    LintReport report = lint.lintRun()
        .finish(lint.lintCompiledManifests(
            paths.relativeToProject(sources.kafkaYaml()), outputName, compilation.get(), Map.of()));
    return new LintOutcome(true, report.findings(), lint.lintRun().unusedSuppressionLocations());
  }

  /** Fixes kafka.yaml and its team files. Skips files that are missing or cannot be decoded. */
  public void run() throws TaskExecutionException {
    if (!Files.isRegularFile(project.file())) {
      return;
    }
    List<Path> files = new SourceFiles(project.paths().base(), project.file()).paths();
    if (!fixFilesWithFindings(files)) {
      project
          .log()
          .info(
              project.kafkaYamlDisplayPath() + " has no findings that can be fixed automatically");
      return;
    }
    // A fixed compile error in one file can reveal lint findings in the others.
    if (files.size() > 1) {
      fixFilesWithFindings(files);
    }
  }

  /** Returns whether any file was changed. */
  private boolean fixFilesWithFindings(List<Path> files) throws TaskExecutionException {
    Set<String> namesWithFindings = lintWith(Map.of()).findings().stream()
        .map(finding -> finding.location().file())
        .collect(Collectors.toSet());
    boolean isChanged = false;
    for (Path file : files) {
      try {
        if (Files.isRegularFile(file)
            && namesWithFindings.contains(project.paths().relativeToProject(file))) {
          isChanged |= fix(file);
        }
      } catch (IOException e) {
        throw new TaskExecutionException(
            "Cannot fix " + project.paths().displayPath(file) + ": " + YamlSource.describeError(e),
            e);
      }
    }
    return isChanged;
  }

  private LintOutcome lintWith(Map<Path, String> unsavedTexts) {
    SourceFiles sources = new SourceFiles(project.paths().base(), project.file(), unsavedTexts);
    return lint(project.paths(), options, sources, project.relativeOutputPath());
  }

  /** Returns whether the file was changed. */
  private boolean fix(Path file) throws IOException {
    TaskLog log = project.log();
    String name = project.paths().relativeToProject(file);
    byte[] bytes = Files.readAllBytes(file);
    Optional<String> text = YamlSource.decode(bytes, name, new Findings());
    if (text.isEmpty()) {
      return false;
    }
    KafkaYamlFixer.FixResult fixed =
        new KafkaYamlFixer(name, edited -> lintWith(Map.of(file, edited))).fix(text.get());
    if (fixed.findings().isEmpty()) {
      return false;
    }
    // Add the byte order mark again, because decoding removed it. The file is always written as
    // UTF-8, even if it was UTF-16.
    String mark = YamlSource.byteOrderMarkLength(bytes) > 0 ? "\uFEFF" : "";
    replaceAtomically(file.toRealPath(), (mark + fixed.text()).getBytes(StandardCharsets.UTF_8));
    for (Finding finding : fixed.findings()) {
      log.info(
          "Fixed " + finding.rule().id() + " " + finding.rule().slug() + ": " + finding.message());
      if (finding.fix().filter(Fix.Decrement.class::isInstance).isPresent()) {
        log.info("  The fix: " + finding.help());
      }
    }
    byte[] before = text.get().getBytes(StandardCharsets.UTF_8);
    LineDiff.unifiedDiff(project.paths().displayPath(file), before, "fixed", fixed.text())
        .forEach(log::info);
    return true;
  }

  /** Replaces the file atomically, by renaming a temporary file. */
  private static void replaceAtomically(Path file, byte[] bytes) throws IOException {
    String run = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    Path temporary = file.resolveSibling("." + file.getFileName() + "." + run);
    try {
      // Copy first to preserve the file permissions.
      Files.copy(file, temporary, StandardCopyOption.COPY_ATTRIBUTES);
      Files.write(temporary, bytes);
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
