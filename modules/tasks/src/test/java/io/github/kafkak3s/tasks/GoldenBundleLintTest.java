package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.tasks.CompiledBundles.lint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.lint.LintReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lints the golden bundles. There must be no errors, and the warnings and infos must match each
 * bundle's lint.txt, including their locations in kafka.yaml.
 */
class GoldenBundleLintTest {
  private static final Pattern VERSION_LINE = Pattern.compile("(?m)^( +)version: .*$");

  @TestFactory
  Stream<DynamicTest> goldenBundlesHaveNoLintErrors() throws IOException {
    return CaseFiles.cases("bundles").stream()
        .map(directory -> dynamicTest(
            directory.getFileName().toString(), () -> assertFindingsMatchGoldenFile(directory)));
  }

  private static void assertFindingsMatchGoldenFile(Path directory) throws IOException {
    LintReport report = compileAndLint(directory);
    String said =
        report.findings().stream().map(finding -> finding + "\n").collect(Collectors.joining());
    GoldenFiles.assertFileMatches(directory.resolve("lint.txt"), said);
    assertEquals(0, report.counts().get(Severity.ERROR), said);
  }

  /**
   * The help text of a finding in a generated manifest must suggest only changes that the user can
   * make in kafka.yaml.
   */
  @Test
  void helpRefersToKafkaYamlFields() {
    Map<String, String> help = new TreeMap<>();
    for (Finding finding : compileAndLint(
            CaseFiles.groupDirectory("bundles").resolve("zones-and-disks"))
        .findings()) {
      help.put(finding.rule().id(), finding.help());
    }
    assertEquals(
        "set ReadWriteOncePod with spec.patches only for a new cluster that will not have backups",
        help.get("KK6007"));
  }

  /**
   * Lints each bundle with the latest patch release of every Kafka minor version that the bundle
   * supports. The expected differences from lint.txt are in lint-releases.txt.
   */
  @TestFactory
  Stream<DynamicTest> goldenBundlesHaveNoLintErrorsOnAnyMinorVersion(@TempDir Path copies)
      throws IOException {
    return CaseFiles.cases("bundles").stream()
        .map(directory -> directory.getFileName().toString())
        .map(name -> dynamicTest(
            name,
            () -> assertFindingsOnEachRelease(
                CaseFiles.groupDirectory("bundles").resolve(name),
                Files.createDirectory(copies.resolve(name)))));
  }

  private static void assertFindingsOnEachRelease(Path directory, Path copy) throws IOException {
    CaseFiles.replaceContents(copy, CaseFiles.readFiles(directory));
    String text = Files.readString(directory.resolve("kafka.yaml"));
    List<String> usual = Files.readAllLines(directory.resolve("lint.txt")).stream()
        .map(GoldenBundleLintTest::withoutNumbers)
        .toList();
    StringBuilder said = new StringBuilder();
    Map<String, KafkaRelease> last = new LinkedHashMap<>();
    KafkaReleases.all().forEach(release -> last.put(release.minorVersion(), release));
    for (KafkaRelease release : last.values()) {
      Files.writeString(
          copy.resolve("kafka.yaml"),
          VERSION_LINE.matcher(text).replaceFirst("$1version: " + release.version()));
      Findings findings = new Findings();
      Optional<Compilation> compilation =
          KafkaCompiler.compile(copy, copy.resolve("kafka.yaml"), findings);
      List<String> lines = compilation.isEmpty()
          ? List.of("refused: " + findings.sorted().get(0))
          : diffFindings(usual, lint(compilation.get(), findings));
      lines.forEach(line -> said.append(release.minorVersion())
          .append(' ')
          .append(line.replace(release.version(), release.minorVersion()))
          .append('\n'));
    }
    GoldenFiles.assertFileMatches(directory.resolve("lint-releases.txt"), said.toString());
  }

  private static List<String> diffFindings(List<String> expectedLines, LintReport report) {
    assertEquals(0, report.counts().get(Severity.ERROR), () -> report.findings().toString());
    List<String> found = report.findings().stream()
        .map(finding -> withoutNumbers(finding.toString()))
        .toList();
    return Stream.concat(
            expectedLines.stream().filter(line -> !found.contains(line)).map(line -> "- " + line),
            found.stream().filter(line -> !expectedLines.contains(line)).map(line -> "+ " + line))
        .toList();
  }

  private static String withoutNumbers(String line) {
    // Ignore line numbers, because kafka.yaml has different line numbers for Kafka releases that
    // need an explicit image.
    return line.replaceAll("[0-9]+\\.[0-9]+\\.[0-9]+", "VERSION").replaceAll(":[0-9]+:[0-9]+", "");
  }

  private static LintReport compileAndLint(Path directory) {
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(
            directory, directory.resolve("kafka.yaml"), findings)
        .orElseThrow();
    return lint(compilation, findings);
  }
}
