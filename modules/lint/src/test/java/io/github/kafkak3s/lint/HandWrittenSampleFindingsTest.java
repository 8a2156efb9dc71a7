package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests that the hand-written sample manifests of {@code HandWrittenSample} have exactly the
 * findings in {@code expected.txt}, and shows a diff if they do not.
 */
class HandWrittenSampleFindingsTest {
  @Test
  void seedManifestsHaveExactlyTheExpectedFindings() throws IOException {
    SortedSet<String> expected = Files.readAllLines(
            CaseFiles.groupDirectory("lint/hand-written").resolve("expected.txt"))
        .stream()
        .filter(line -> !line.startsWith("#"))
        .collect(Collectors.toCollection(TreeSet::new));
    SortedSet<String> found = HandWrittenSample.read().findings().stream()
        .map(RuleCase::formatFinding)
        .collect(Collectors.toCollection(TreeSet::new));
    SortedSet<String> missing = new TreeSet<>(expected);
    missing.removeAll(found);
    SortedSet<String> extra = new TreeSet<>(found);
    extra.removeAll(expected);
    String difference = missing.stream().map(each -> "\n- " + each).collect(Collectors.joining())
        + extra.stream().map(each -> "\n+ " + each).collect(Collectors.joining());
    assertEquals("", difference, missing.size() + " missing, " + extra.size() + " unexpected");
  }
}
