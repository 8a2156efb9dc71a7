package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.transition.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.lint.fix.KafkaYamlFixer;
import io.github.kafkak3s.lint.fix.LintOutcome;
import io.github.kafkak3s.manifests.bundle.LineDiff;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/** Applies automatic fixes to a kafka.yaml on disk and logs each edit. */
record FixTask(CompileStep step, LintOptions options) {
  /**
   * Returns a function that compiles and lints the given kafka.yaml content, for all environments
   * and without a baseline.
   *
   * @param file the absolute path of kafka.yaml
   * @param outputName the output directory, relative to the project
   */
  static Function<String, LintOutcome> createLinter(
      ProjectPaths paths, LintOptions options, Path file, String outputName) {
    return text -> {
      Findings findings = new Findings();
      Optional<Compilation> compilation = KafkaCompiler.compile(
          paths.base(),
          file,
          text,
          Optional.of(CommittedBundles.of(paths.base().resolve(outputName), outputName)),
          findings);
      if (compilation.isEmpty()) {
        return new LintOutcome(false, findings.sorted(), Set.of());
      }
      BundleLinter lint = new BundleLinter(options, RegisteredRule.all(), Baseline.empty(), false);
      LintReport report = lint.lintRun()
          .finish(lint.lintCompiledManifests(
              paths.relativeToProject(file), outputName, compilation.get(), Map.of()));
      return new LintOutcome(true, report.findings(), lint.lintRun().unusedSuppressionLocations());
    };
  }

  /** Fixes the file. Does nothing if the file is missing or cannot be decoded. */
  void run() throws TaskExecutionException {
    if (!Files.isRegularFile(step.file())) {
      return;
    }
    try {
      Path file = step.file().toRealPath();
      byte[] bytes = Files.readAllBytes(file);
      Optional<String> text = YamlSource.decode(bytes, step.fileName(), new Findings());
      if (text.isPresent()) {
        applyFixes(file, bytes, text.get());
      }
    } catch (IOException e) {
      throw new TaskExecutionException(
          "Cannot fix " + step.kafkaYamlDisplayPath() + ": " + YamlSource.describeError(e), e);
    }
  }

  private void applyFixes(Path file, byte[] bytes, String text) throws IOException {
    TaskLog log = step.log();
    KafkaYamlFixer.FixResult fixed = new KafkaYamlFixer(
            step.fileName(),
            createLinter(step.paths(), options, step.file(), step.relativeOutputPath()))
        .fix(text);
    if (fixed.findings().isEmpty()) {
      log.info(step.kafkaYamlDisplayPath() + " has no findings that can be fixed automatically");
      return;
    }
    // Add the byte order mark again, because decoding removed it. The file is always written as
    // UTF-8, even if it was UTF-16.
    String mark = YamlSource.byteOrderMarkLength(bytes) > 0 ? "\uFEFF" : "";
    replaceAtomically(file, (mark + fixed.text()).getBytes(StandardCharsets.UTF_8));
    for (Finding finding : fixed.findings()) {
      log.info(
          "Fixed " + finding.rule().id() + " " + finding.rule().slug() + ": " + finding.message());
    }
    byte[] before = text.getBytes(StandardCharsets.UTF_8);
    LineDiff.unifiedDiff(step.kafkaYamlDisplayPath(), before, "fixed", fixed.text())
        .forEach(log::info);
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
