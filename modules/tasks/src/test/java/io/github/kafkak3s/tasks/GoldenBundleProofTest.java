package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Compares the availability proof of each golden bundle with its proof.txt. */
class GoldenBundleProofTest {
  private static final int MAX_LINE_LENGTH = 100;

  @TestFactory
  Stream<DynamicTest> proofsMatchGoldenFiles() throws IOException {
    return CaseFiles.cases("bundles").stream()
        .map(directory -> dynamicTest(
            directory.getFileName().toString(), () -> assertProofMatchesGoldenFile(directory)));
  }

  private static void assertProofMatchesGoldenFile(Path directory) throws IOException {
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(
            directory, directory.resolve("kafka.yaml"), findings)
        .orElseThrow();
    List<String> lines = new ArrayList<>();
    for (Bundle bundle : compilation.bundles()) {
      KafkaFile file = compilation.files().get(bundle.directory());
      ManifestSet set = ManifestSet.of(bundle, "deploy/" + bundle.directory(), findings);
      ManifestModel observation =
          ManifestModel.of(set, LintContexts.of(file), new OptionCatalogues());
      Proof.of(observation).forEach(proof -> lines.addAll(ProofText.lines(proof)));
    }
    String said = String.join("\n", lines) + "\n";
    GoldenFiles.assertFileMatches(directory.resolve("proof.txt"), said);
    // A headline is never wrapped, so that it can be searched for in a log.
    assertTrue(
        lines.stream()
            .filter(line -> line.startsWith(" "))
            .allMatch(line -> line.length() <= MAX_LINE_LENGTH),
        said);
  }
}
