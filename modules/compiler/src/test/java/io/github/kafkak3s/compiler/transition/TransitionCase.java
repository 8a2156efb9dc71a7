package io.github.kafkak3s.compiler.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.LineEdits;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kafka.yaml change from {@code transitions/<name>.txt}. The file has three parts separated by
 * {@code ---}: {@link LineEdits} that turn {@link #MINIMAL_KAFKA_YAML} into the committed version,
 * edits for the new version, and the expected {@code generate} output. A case can refer to other
 * files in that directory.
 */
record TransitionCase(
    Path file, List<String> committedEdits, List<String> newEdits, String baseKafkaYaml) {
  private static final Path CASES_DIRECTORY = CaseFiles.groupDirectory("transitions");

  private static final String MINIMAL_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools:
          kafka: {replicas: 3, storage: {size: 10Gi}}
      """;

  private static final String SECTION_SEPARATOR = "---\n";

  /** Returns all cases, sorted by name. */
  static List<TransitionCase> all() throws IOException {
    try (Stream<Path> files = Files.list(CASES_DIRECTORY)) {
      return files
          .filter(file -> file.toString().endsWith(".txt"))
          .sorted()
          .map(TransitionCase::read)
          .toList();
    }
  }

  static TransitionCase of(String name) {
    return read(CASES_DIRECTORY.resolve(name + ".txt"));
  }

  private static TransitionCase read(Path file) {
    try {
      String[] parts = Files.readString(file).split("(?m)^" + SECTION_SEPARATOR, 3);
      return new TransitionCase(
          file, parts[0].lines().toList(), parts[1].lines().toList(), MINIMAL_KAFKA_YAML);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  String name() {
    return file.getFileName().toString().replace(".txt", "");
  }

  /** Compares the output with the expected part of the file. */
  void assertExpectedOutput(String actualOutput) throws IOException {
    GoldenFiles.assertFileMatches(
        file,
        joinLines(committedEdits)
            + SECTION_SEPARATOR
            + joinLines(newEdits)
            + SECTION_SEPARATOR
            + actualOutput);
  }

  List<Bundle> compileBeforeChange() throws IOException {
    return compile("before.yaml", LineEdits.apply(baseKafkaYaml, committedEdits), List.of());
  }

  List<Bundle> compileAfterChange() throws IOException {
    return compileAfterChange(compileBeforeChange());
  }

  /** Returns the bundles after the change, compiled against the given committed bundles. */
  List<Bundle> compileAfterChange(List<Bundle> committed) throws IOException {
    return compile(
        "after.yaml",
        LineEdits.apply(LineEdits.apply(baseKafkaYaml, committedEdits), newEdits),
        committed);
  }

  /** Returns the bundles of a commit that reverts the change. */
  List<Bundle> compileRevert() throws IOException {
    return compileRevertAccepting("");
  }

  /** Returns the bundles of a revert that accepts the given space-separated rule ids. */
  List<Bundle> compileRevertAccepting(String rules) throws IOException {
    return compile(
        "before.yaml", LineEdits.apply(baseKafkaYaml, committedEdits), compileAfterChange(), rules);
  }

  TransitionCase withAdmissionPolicy() {
    return withReplacedText("  version:", "  validatingAdmissionPolicy: true\n  version:");
  }

  /** Returns this case with different cluster metadata. */
  TransitionCase withMetadata(String metadata) {
    return withReplacedText("{name: kafka}", metadata);
  }

  private TransitionCase withReplacedText(String text, String replacement) {
    return new TransitionCase(
        file, committedEdits, newEdits, baseKafkaYaml.replace(text, replacement));
  }

  private static String joinLines(List<String> lines) {
    return String.join("\n", lines) + (lines.isEmpty() ? "" : "\n");
  }

  private static List<Bundle> compile(String name, String text, List<Bundle> committed)
      throws IOException {
    return compile(name, text, committed, "");
  }

  private static List<Bundle> compile(
      String name, String text, List<Bundle> committed, String accepted) throws IOException {
    Path project = Jimfs.newFileSystem(Configuration.unix()).getPath("/project");
    SortedMap<String, String> files = CaseFiles.readFiles(CASES_DIRECTORY);
    files.keySet().removeIf(file -> file.endsWith(".txt"));
    files.put(name, text);
    CaseFiles.replaceContents(project, files);
    Path output = project.resolve("deploy");
    for (Bundle bundle : committed) {
      CaseFiles.replaceContents(output.resolve(bundle.directory()), bundle.files());
    }
    Findings findings = new Findings();
    var compilation = KafkaCompiler.compile(
        new SourceFiles(project, project.resolve(name)),
        CommittedBundles.of(output, "deploy"),
        CompileOptions.NONE.accepting(
            committed.stream().collect(Collectors.toMap(Bundle::directory, bundle -> accepted))),
        findings);
    assertEquals(List.of(), GoldenBundles.unexpectedFindings(findings));
    return compilation.orElseThrow().bundles();
  }
}
