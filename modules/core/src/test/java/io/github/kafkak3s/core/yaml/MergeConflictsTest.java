package io.github.kafkak3s.core.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class MergeConflictsTest {
  private static final String CONFLICT =
      "a: 1\n<<<<<<< HEAD\nb: 2\n=======\nb: 3\nc: 4\n>>>>>>> other\nd: 5\n";

  @Test
  void sidesPreserveLineNumbers() {
    assertEquals(OptionalInt.of(2), MergeConflicts.firstConflictLine(CONFLICT));
    assertEquals(
        List.of("a: 1\n\nb: 2\n\n\n\n\nd: 5\n", "a: 1\n\n\n\nb: 3\nc: 4\n\nd: 5\n"),
        MergeConflicts.splitIntoSides(CONFLICT));
  }

  @Test
  void omitsMergeBaseFromBothSides() {
    String text = CONFLICT.replace("=======", "||||||| base\nb: 1\n=======");
    assertEquals(
        List.of("a: 1\n\nb: 2\n\n\n\n\n\n\nd: 5\n", "a: 1\n\n\n\n\n\nb: 3\nc: 4\n\nd: 5\n"),
        MergeConflicts.splitIntoSides(text));
  }

  @Test
  void preservesShellLineContinuations() {
    String text = "  run \\\n<<<<<<< HEAD\n    --b=2\n=======\n    --b=3\n>>>>>>> other\n";
    assertEquals(
        List.of("  run \\\n  \\\n    --b=2\n\n\n\n", "  run \\\n  \\\n  \\\n  \\\n    --b=3\n\n"),
        MergeConflicts.splitIntoSides(text));
  }

  @Test
  void returnsTextUnchangedWithoutCompleteConflict() {
    for (String text : List.of("a: 1\n", "a: |\n  <<<<<<< HEAD\n", "<<<<<<< HEAD\na: 1\n")) {
      assertEquals(List.of(text), MergeConflicts.splitIntoSides(text));
    }
  }
}
