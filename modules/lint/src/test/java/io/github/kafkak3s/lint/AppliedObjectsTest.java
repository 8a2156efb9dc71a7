package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that findings describe the objects as they are applied to the cluster, not as they are
 * written in the files.
 *
 * <p>{@code lint/applied.txt} starts with the files that all cases share. Each case begins with the
 * line {@code == <rules>: <name>}, and each file with the line {@code @ <file>}. Markers, as in a
 * {@link RuleCase}, list all expected errors and warnings of those rules.
 */
class AppliedObjectsTest {
  @TestFactory
  Stream<DynamicTest> reportsFindingsOnAppliedObjects(@TempDir Path root) throws IOException {
    String[] cases =
        Files.readString(CaseFiles.groupDirectory("lint/applied.txt")).split("(?m)^== ", -1);
    return IntStream.range(1, cases.length).mapToObj(i -> {
      String[] parts = cases[i].split("\n", 2);
      return dynamicTest(
          parts[0],
          () ->
              assertFindingsMatchMarkers(root.resolve("tree-" + i), parts[0], cases[0] + parts[1]));
    });
  }

  /**
   * Asserts that findings in a {@code secretGenerator} are attributed to a Secret, so that the
   * console masks their values.
   */
  private static Finding assertSecretIsMasked(ObjectFinding found) {
    if (found.location().pointer().startsWith("/secretGenerator/")) {
      assertEquals(
          "Secret",
          Fingerprint.objectIdOf(found).split(" ", -1)[0],
          found.location().toString());
    }
    return found.finding();
  }

  private static void assertFindingsMatchMarkers(Path directory, String heading, String files)
      throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    Stream.of(files.split("(?m)^@ "))
        .skip(1)
        .map(file -> file.split("\n", 2))
        .forEach(parts -> texts.put(parts[0], parts[1]));
    RuleCase tree = RuleCase.of(texts, LintContext.NONE);
    CaseFiles.replaceContents(directory, tree.texts());
    Findings faults = new Findings();
    SortedSet<String> found = new TreeSet<>();
    for (ManifestSet set : ManifestReader.readBundles(directory, "", faults)) {
      ManifestModel bundle = ManifestModel.of(set, LintContext.NONE, Bundles.CATALOGUES);
      Bundles.runRules(RegisteredRule.all(), new LintInput(bundle, faults.sorted())).stream()
          .map(AppliedObjectsTest::assertSecretIsMasked)
          .filter(finding -> finding.severity() != Severity.INFO
              && heading.contains(finding.rule().id()))
          .forEach(finding -> found.add(RuleCase.formatFinding(finding)));
    }
    assertEquals(tree.expected(), found);
  }
}
