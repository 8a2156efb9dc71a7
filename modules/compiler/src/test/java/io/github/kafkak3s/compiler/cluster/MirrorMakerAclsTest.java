package io.github.kafkak3s.compiler.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.DocumentationExamples;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorMakerAclsTest {
  @Test
  void mirrorFromGrantsOnlyTheDocumentedPermissions(@TempDir Path directory) throws IOException {
    Set<String> expected = new TreeSet<>(List.of("read group billing", "read group old-mm2"));
    for (String topic : List.of("orders", "scans.raw")) {
      expected.addAll(List.of("read topic " + topic, "write topic " + topic));
    }
    for (String topic : List.of(
        "mm2-configs.old",
        "mm2-offsets.old",
        "mm2-status.old",
        "mm2-offset-syncs.old",
        "old.checkpoints")) {
      for (String operation : List.of("create", "read", "write", "describe-configs")) {
        expected.add(operation + " topic " + topic + ".internal");
      }
    }
    CaseFiles.replaceContents(
        directory,
        DocumentationExamples.readExampleFiles(
            CaseFiles.repositoryRoot().resolve("docs/migrating.md")));
    Set<String> granted = KafkaCompiler.compile(
            directory, directory.resolve("kafka.yaml"), new Findings())
        .orElseThrow()
        .bundles()
        .get(0)
        .files()
        .values()
        .stream()
        .flatMap(String::lines)
        .map(String::strip)
        .filter(line -> line.startsWith("allow mirror "))
        .map(line -> line.substring("allow mirror ".length()))
        .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(expected, granted);
  }
}
