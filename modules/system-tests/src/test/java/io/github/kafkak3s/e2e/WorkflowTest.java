package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.faults.schedule.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the tests that the scripts select by name with the existing tests and their inventory.
 */
class WorkflowTest {
  private static final String WORKFLOW = ".github/workflows/build.yml";
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\|[^|]+\\| (every commit|on request|never) \\|(.*)\\|$");

  @Test
  void workflowRunsEveryEndToEndClassThatNeedsNoLab() throws IOException, ClassNotFoundException {
    List<String> portable = new ArrayList<>();
    for (String name : endToEndClasses()) {
      if (!hasTag(name, Lab.TAG)) {
        portable.add(name);
      }
    }
    assertEquals(portable, classesInWorkflow(), "Update the matrix in " + WORKFLOW);
  }

  @Test
  void inventoryListsEveryEndToEndClassAndSchedule() throws IOException {
    Set<String> unlisted = new TreeSet<>(endToEndClasses());
    unlisted.addAll(Schedule.names());
    unlisted.removeAll(testsInInventory().keySet());
    assertEquals(Set.of(), unlisted, "Update the table in tools/test-inventory.md");
  }

  @Test
  void inventoryClaimsEveryCommitExactlyForTestsThatCiRuns() throws IOException {
    for (Map.Entry<String, String> test : testsInInventory().entrySet()) {
      assertEquals(
          runsInCi(test.getKey()) ? "every commit" : "on request", test.getValue(), test.getKey());
    }
  }

  /** Returns the frequency that the table claims for each test, schedule and script. */
  private static Map<String, String> testsInInventory() throws IOException {
    Map<String, String> tests = new TreeMap<>();
    Matcher row = ROW.matcher(read("tools/test-inventory.md"));
    while (row.find()) {
      List<String> names = Pattern.compile("`([^`]+)`")
          .matcher(row.group(2))
          .results()
          .map(name -> name.group(1))
          .toList();
      assertEquals(row.group(1).equals("never"), names.isEmpty(), row.group());
      names.forEach(name -> assertNull(tests.put(name, row.group(1)), name));
    }
    return tests;
  }

  /** Returns whether .ci/run runs a test, a schedule or a script. Fails if it does not exist. */
  private static boolean runsInCi(String name) throws IOException {
    String script = read(".ci/run");
    if (Schedule.names().contains(name)) {
      return name.equals(FaultsE2E.DEFAULT_SCHEDULE) && runsInCi("FaultsE2E");
    }
    if (endToEndClasses().contains(name.replaceFirst("#.*", ""))) {
      return Pattern.compile("(?m)^e2e_tests='(.*,)?" + name + "[,']")
          .matcher(script)
          .find();
    }
    if (name.endsWith("Test")) {
      // Both tiers run in CI, and any other tag excludes a test unless the script names it.
      return script.contains("-Dtest=" + name + " ")
          || !Pattern.compile("@Tag\\(\"(?!slow)").matcher(sourceOf(name)).find();
    }
    assertTrue(Files.exists(CaseFiles.repositoryRoot().resolve(name)), name + " does not exist");
    if (name.startsWith("src/it/")) {
      return !Pattern.compile("<builds.excluded>.*" + name.substring("src/it/".length()) + "/")
          .matcher(read("kafka-k3s-maven-plugin/pom.xml"))
          .find();
    }
    return Pattern.compile("(?m)^" + Pattern.quote(name)).matcher(script).find();
  }

  private static String sourceOf(String testClass) throws IOException {
    for (Path module : CaseFiles.moduleDirectories()) {
      try (Stream<Path> files = Files.walk(module.resolve("src"))) {
        Optional<Path> source =
            files.filter(file -> file.endsWith(testClass + ".java")).findFirst();
        if (source.isPresent()) {
          return Files.readString(source.get());
        }
      }
    }
    throw new AssertionError(testClass + " does not exist");
  }

  private static boolean hasTag(String endToEndClass, String tag) throws ClassNotFoundException {
    Class<?> type =
        Lab.class.getClassLoader().loadClass(Lab.class.getPackageName() + "." + endToEndClass);
    return Stream.of(type.getAnnotationsByType(Tag.class))
        .anyMatch(each -> each.value().equals(tag));
  }

  private static String read(String file) throws IOException {
    return Files.readString(CaseFiles.repositoryRoot().resolve(file));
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
    String text = read(WORKFLOW);
    return YamlReader.readSingleDocument(WORKFLOW, text, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow()
        .scalarsAt("jobs", job, "strategy", "matrix", "tests")
        .stream()
        .map(YamlScalar::text)
        .toList();
  }
}
