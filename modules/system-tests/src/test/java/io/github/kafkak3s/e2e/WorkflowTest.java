package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The GitHub workflow selects tests by name, so a test that no job selects never runs. */
class WorkflowTest {
  private static final String WORKFLOW = ".github/workflows/build.yml";

  /** These classes control the disks or the Flux of tools/lab, so they cannot run on k3d. */
  private static final List<String> LAB_ONLY_PREFIXES =
      List.of("Flux", "HungDisk", "LostServer", "PowerCut", "Rebuild");

  @Test
  void workflowRunsEveryEndToEndClassOnce() throws IOException {
    assertEquals(endToEndClasses(), classesInWorkflow(), "Update the matrix in " + WORKFLOW);
  }

  @Test
  void lastShardOfSlowTestsRunsEverythingThatTheOthersLeaveOut() throws IOException {
    List<String> shards = shardsOf("slow-system");
    List<String> complement = new ArrayList<>(List.of("**/*Test"));
    for (String shard : shards.subList(0, shards.size() - 1)) {
      Stream.of(shard.split(",")).forEach(pattern -> complement.add("!" + pattern));
    }
    assertEquals(String.join(",", complement), shards.get(shards.size() - 1));
  }

  private static List<String> endToEndClasses() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith("E2E.java"))
          .filter(name -> LAB_ONLY_PREFIXES.stream().noneMatch(name::startsWith))
          .map(name -> name.replace(".java", ""))
          .sorted()
          .toList();
    }
  }

  private static List<String> classesInWorkflow() throws IOException {
    return shardsOf("end-to-end").stream()
        .flatMap(shard -> Stream.of(shard.split(",")))
        .sorted()
        .toList();
  }

  /** Returns the value of {@code -Dtest} in each shard of a job. */
  private static List<String> shardsOf(String job) throws IOException {
    String text = Files.readString(CaseFiles.repositoryRoot().resolve(WORKFLOW));
    return YamlReader.readSingleDocument(WORKFLOW, text, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow()
        .scalarsAt("jobs", job, "strategy", "matrix", "tests")
        .stream()
        .map(YamlScalar::text)
        .toList();
  }
}
