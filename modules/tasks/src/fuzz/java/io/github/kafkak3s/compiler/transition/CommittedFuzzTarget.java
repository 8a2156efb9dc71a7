package io.github.kafkak3s.compiler.transition;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Choices;
import io.github.kafkak3s.ManifestMutator;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares mutated committed bundles with newly compiled bundles. The corpus consists of the golden
 * bundles and the test cases for rejected transitions.
 */
final class CommittedFuzzTarget {
  private final List<Bundle> bundles = new ArrayList<>();
  private final ManifestMutator mutator;

  /** The committed files, and the new bundle that would replace them. */
  private record Input(Map<String, String> committed, Bundle next) {}

  CommittedFuzzTarget() throws IOException {
    for (Path directory : CaseFiles.cases("bundles")) {
      KafkaCompiler.compile(directory, directory.resolve("kafka.yaml"), new Findings())
          .ifPresent(compilation -> bundles.addAll(compilation.bundles()));
    }
    for (TransitionCase change : TransitionCase.all()) {
      bundles.addAll(change.compileBeforeChange());
      bundles.addAll(change.compileAfterChange());
    }
    // Most bundles have the same jars, whose copies would fill the heap.
    mutator = new ManifestMutator(
        bundles.stream()
            .flatMap(bundle -> bundle.files().values().stream())
            .distinct()
            .toList(),
        List.of("KK9001", "KK9002"));
  }

  /** Mutates a committed bundle and compares it with a new bundle. */
  void compareMutatedBundle(byte[] bytes) throws IOException {
    Input input = decodeInput(bytes);
    try (FileSystem memory = Jimfs.newFileSystem(Configuration.unix())) {
      Path output = memory.getPath("/deploy");
      writeInputFiles(input, output);
      Findings findings = new Findings();
      Transitions.compareBundles(
          CommittedBundles.of(output, "deploy"), List.of(input.next()), Set.of(), findings);
      for (Finding finding : findings.sorted()) {
        assertFalse(finding.message().isBlank());
      }
    }
  }

  /** Writes the files generated from a fuzz input. */
  void writeInputFiles(byte[] bytes, Path output) throws IOException {
    writeInputFiles(decodeInput(bytes), output);
  }

  private static void writeInputFiles(Input input, Path output) throws IOException {
    Path directory = Files.createDirectories(output.resolve(input.next().directory()));
    for (Map.Entry<String, String> file : input.committed().entrySet()) {
      // Write bytes, because Files.writeString would reject an unpaired surrogate.
      Files.write(
          directory.resolve(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
    }
  }

  private Input decodeInput(byte[] bytes) {
    Choices choices = new Choices(bytes);
    Bundle next = choices.pick(bundles);
    Map<String, String> committed =
        new TreeMap<>((choices.nextIntBelow(2) == 0 ? next : choices.pick(bundles)).files());
    List<String> names = List.copyOf(committed.keySet());
    int changed = 1 + choices.nextIntBelow(3);
    for (int i = 0; i < changed; i++) {
      committed.compute(choices.pick(names), (file, text) -> mutateFile(text, choices));
    }
    return new Input(committed, next);
  }

  /**
   * Mutates a file and usually restores its header, because files without the header are not read.
   */
  private String mutateFile(String text, Choices choices) {
    String changed = mutator.mutate(text, choices);
    return changed.startsWith(GeneratedFileMarkers.HEADER) || choices.nextIntBelow(8) == 7
        ? changed
        : GeneratedFileMarkers.HEADER + changed;
  }
}
