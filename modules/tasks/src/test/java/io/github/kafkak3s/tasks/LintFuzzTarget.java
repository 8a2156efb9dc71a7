package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Choices;
import io.github.kafkak3s.EdgeCaseValues;
import io.github.kafkak3s.TextMutator;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.BundleFindings;
import io.github.kafkak3s.lint.Bundles;
import io.github.kafkak3s.lint.LintInput;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.Origin;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.lint.report.GitHubCommands;
import io.github.kafkak3s.lint.report.LintConsole;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.lint.report.ReportContext;
import io.github.kafkak3s.lint.report.ReportFormat;
import io.github.kafkak3s.lint.report.SuppressionHint;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs the full lint pipeline (parsing, model, all rules and all reports) on mutated test cases.
 * Checks that every finding has a message and a valid source location, and that every report is
 * well-formed.
 */
final class LintFuzzTarget {
  private static final LocalDate TODAY = LocalDate.of(2026, 11, 24);
  private static final ReportContext TOOL = new ReportContext("1.2.3", "", "", "");
  private static final List<ReportFormat> FORMATS = List.of(ReportFormat.values());
  private static final int CONSOLE_OUTPUT_INDEX = FORMATS.size();
  private static final int OUTPUT_COUNT = CONSOLE_OUTPUT_INDEX + 2;
  private static final String UNREADABLE_FILE_TEXT = "(not UTF-8)";
  private final OptionCatalogues catalogues = new OptionCatalogues();
  private final ObjectMapper json = new ObjectMapper();
  private final DocumentBuilderFactory xml = DocumentBuilderFactory.newInstance();
  private final List<String> kafkaFiles = new ArrayList<>();
  private final ManifestInputGenerator inputs = new ManifestInputGenerator();
  private final TextMutator kafkaYaml;
  private final TextMutator baselines = new TextMutator(
      List.of("0123456789abcdef0123456789abcdef KK1001 a\n", "# a\n"), EdgeCaseValues.VALUES);

  LintFuzzTarget() throws IOException {
    for (Path directory : CaseFiles.cases("bundles")) {
      kafkaFiles.add(Files.readString(directory.resolve("kafka.yaml")));
    }
    kafkaYaml = new TextMutator(kafkaFiles, EdgeCaseValues.VALUES);
  }

  /** Lints the manifests generated from a fuzz input. The input also selects the report format. */
  void lintFuzzedManifests(byte[] bytes) throws IOException {
    ManifestInput input = inputs.generate(bytes);
    try (FileSystem memory = Jimfs.newFileSystem(Configuration.unix())) {
      Path directory = memory.getPath("/manifests");
      writeManifests(input, directory);
      LintRun run = createLintRun(Baseline.empty());
      SortedMap<String, String> texts = lintBundles(run, directory, input);
      finishAndVerify(run, texts, input.settings(), Set.of(input.output() % OUTPUT_COUNT));
      if (input.baseline().isPresent()) {
        String text =
            baselines.mutate(run.baselineText("", "./"), input.baseline().get());
        LintRun next = createLintRun(Baseline.parse("baseline", text, "./"));
        texts = lintBundles(next, directory, input);
        texts.put("baseline", text);
        finishAndVerify(next, texts, input.settings(), Set.of(CONSOLE_OUTPUT_INDEX));
      }
    }
  }

  /** Writes the files generated from a fuzz input. */
  void writeManifests(byte[] bytes, Path directory) throws IOException {
    writeManifests(inputs.generate(bytes), directory);
  }

  static void writeManifests(ManifestInput input, Path directory) throws IOException {
    for (Map.Entry<String, byte[]> text : input.files().entrySet()) {
      Path file = directory.resolve(text.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, text.getValue());
    }
  }

  private SortedMap<String, String> lintBundles(LintRun run, Path directory, ManifestInput input) {
    return lintBundles(run, directory, input.context(), input.settings());
  }

  /** Lints every bundle in a directory tree and returns the file contents. */
  private SortedMap<String, String> lintBundles(
      LintRun run, Path directory, LintContext lintContext, LintSettings settings) {
    Findings unreadable = new Findings();
    SortedMap<String, String> texts = new TreeMap<>();
    for (ManifestSource source : ManifestSource.findBundles(directory, "", unreadable)) {
      Findings faults = new Findings();
      ManifestSet set = source.readManifests(faults);
      source.files().keySet().forEach(file -> texts.put(file, UNREADABLE_FILE_TEXT));
      texts.putAll(set.texts());
      LintInput subject =
          new LintInput(ManifestModel.of(set, lintContext, catalogues), faults.sorted());
      BundleFindings found = run.checkBundle(subject, Origin.HAND_WRITTEN);
      run.add(found, settings);
      run.addProofs(found);
    }
    unreadable.sorted().forEach(finding -> run.add(finding, settings));
    return texts;
  }

  /** Lints a directory of manifests, and writes every report. */
  LintReport lintManifests(Path directory, LintContext lintContext) {
    LintRun run = createLintRun(Baseline.empty());
    SortedMap<String, String> texts =
        lintBundles(run, directory, lintContext, LintSettings.DEFAULT);
    Set<Integer> all = IntStream.range(0, OUTPUT_COUNT).boxed().collect(Collectors.toSet());
    return finishAndVerify(run, texts, LintSettings.DEFAULT, all);
  }

  /** A mutated kafka.yaml and the selected report format. */
  private record KafkaInput(String text, byte[] bytes, int output) {}

  private KafkaInput generateKafkaInput(byte[] bytes) {
    Choices choices = new Choices(bytes);
    String file = choices.pick(kafkaFiles);
    int output = choices.nextIntBelow(256);
    String text = kafkaYaml.mutate(file, choices);
    return new KafkaInput(
        text, ManifestInputGenerator.encodeWithOccasionalCorruption(text, choices), output);
  }

  /** Writes the kafka.yaml generated from a fuzz input. */
  void writeKafkaFile(byte[] bytes, Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.write(directory.resolve("kafka.yaml"), generateKafkaInput(bytes).bytes());
  }

  /** Compiles a mutated kafka.yaml and, if it compiles, lints the resulting manifests. */
  void lintFuzzedKafkaFile(byte[] bytes) throws IOException {
    KafkaInput input = generateKafkaInput(bytes);
    try (FileSystem memory = Jimfs.newFileSystem(Configuration.unix())) {
      Path base = Files.createDirectories(memory.getPath("/project"));
      Path file = Files.write(base.resolve("kafka.yaml"), input.bytes());
      Findings findings = new Findings();
      Optional<Compilation> compilation = KafkaCompiler.compile(base, file, findings);
      assertEquals(compilation.isEmpty(), findings.hasErrors());
      findings.sorted().forEach(LintFuzzTarget::assertHasMessage);
      if (compilation.isPresent()) {
        lint(compilation.get(), input.text(), input.output());
      }
    }
  }

  private void lint(Compilation compilation, String text, int output) {
    LintRun run = createLintRun(Baseline.empty());
    SortedMap<String, String> texts = new TreeMap<>(Map.of("kafka.yaml", text));
    run.addSuppressionComments(texts);
    for (Bundle bundle : compilation.bundles()) {
      KafkaFile file = compilation.files().get(bundle.directory());
      Findings faults = new Findings();
      ManifestSet set = ManifestSet.of(bundle, "deploy/" + bundle.directory(), faults);
      assertEquals(List.of(), faults.sorted());
      texts.putAll(set.texts());
      ManifestModel observation = ManifestModel.of(set, LintContexts.of(file), catalogues);
      Bundles.lint(
          run,
          new LintInput(observation, faults.sorted()),
          LintContexts.toLintSettings(file.spec()),
          LintContexts.createOriginMapping(compilation, bundle, "deploy"));
    }
    finishAndVerify(run, texts, LintSettings.DEFAULT, Set.of(output % OUTPUT_COUNT));
  }

  private static LintRun createLintRun(Baseline baseline) {
    return new LintRun(RegisteredRule.all(), TODAY, baseline, true);
  }

  private LintReport finishAndVerify(
      LintRun run, SortedMap<String, String> texts, LintSettings settings, Set<Integer> outputs) {
    LintReport report = run.finish(settings);
    Map<String, Integer> lines = new HashMap<>();
    texts.forEach((file, text) -> lines.put(
        file,
        text.equals(UNREADABLE_FILE_TEXT) ? Integer.MAX_VALUE : text.split("\\R", -1).length));
    // Findings about rule overrides and guarantees point to kafka.yaml, so accept that file as a
    // location although it is not part of the input.
    lines.putIfAbsent("kafka.yaml", 1);
    for (Finding finding : report.findings()) {
      assertHasMessage(finding);
      SourceLocation location = finding.location();
      assertTrue(location.line() <= lines.getOrDefault(location.file(), -1), finding::toString);
    }
    outputs.forEach(output -> renderOutput(output, report, texts));
    return report;
  }

  /** Writes the selected output: a report, the console lines or the GitHub annotations. */
  private void renderOutput(int output, LintReport report, SortedMap<String, String> texts) {
    if (output < FORMATS.size()) {
      assertWellFormed(FORMATS.get(output), FORMATS.get(output).write(report, TOOL));
    } else if (output == CONSOLE_OUTPUT_INDEX) {
      for (boolean showsAll : new boolean[] {true, false}) {
        new LintConsole(report, "", file -> Optional.ofNullable(texts.get(file)), showsAll, "")
            .lines()
            .forEach(line -> assertSingleLine(line.text()));
      }
      report
          .proofs()
          .forEach(proof -> ProofText.lines(proof).forEach(LintFuzzTarget::assertSingleLine));
      SuppressionHint.formatSuggestions(report, "");
    } else {
      GitHubCommands.formatCommands(report, TOOL).forEach(LintFuzzTarget::assertSingleLine);
    }
  }

  private static void assertSingleLine(String line) {
    assertTrue(line.chars().noneMatch(Character::isISOControl), line);
  }

  private static void assertHasMessage(Finding finding) {
    assertFalse(finding.message().isBlank());
    assertTrue(finding.message().chars().noneMatch(Character::isISOControl), finding::toString);
  }

  private void assertWellFormed(ReportFormat format, String text) {
    if (!text.startsWith("<")) {
      json.readTree(text);
      return;
    }
    try {
      xml.newDocumentBuilder().parse(new InputSource(new StringReader(text)));
    } catch (ParserConfigurationException | SAXException | IOException e) {
      throw new AssertionError(format.label() + " is not well-formed: " + text, e);
    }
  }
}
