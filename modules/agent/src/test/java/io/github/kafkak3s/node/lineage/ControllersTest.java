package io.github.kafkak3s.node.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllersTest {

  /** Each letter stands for a directory id. */
  private static Lineage lineage(String letters) {
    return Lineage.parse(letters.replaceAll("[a-z]", "$0".repeat(22) + " "));
  }

  /** Parses answers such as {@code WAITING:ab}. The three controllers have the disks a, b and c. */
  private static Controllers controllers(String answers) {
    Controllers controllers = new Controllers(3);
    char disk = 'a';
    for (String answer : answers.split(" ", -1)) {
      String[] parts = answer.split(":", -1);
      String name = String.valueOf(disk++);
      controllers.addPage(
          name,
          Controllers.formatPage(
              Controllers.State.valueOf(parts[0]), lineage(name).text(), lineage(parts[1])));
    }
    return controllers;
  }

  @ParameterizedTest
  @CsvSource({
    "WAITING:ab WAITING:bc RUNNING:, ''",
    "WAITING:ab WAITING:ab WAITING:xy, ''",
    "WAITING:ab WAITING:ab RUNNING:xy, c",
    "WAITING:ab WAITING:xy, b",
    "WAITING:ab RUNNING: WAITING:xy, c",
    "WAITING:ab CAUGHT_UP:xy CAUGHT_UP:xy, bc"
  })
  void startsBesideForeignControllerOnlyIfThatKeepsWaiting(String answers, String conflicts) {
    assertEquals(conflicts, String.join("", controllers(answers).findConflicts(lineage("ab"))));
  }

  @ParameterizedTest
  @CsvSource({
    "CAUGHT_UP: RUNNING: RUNNING:, ''",
    "CAUGHT_UP: CAUGHT_UP: RUNNING:, ab",
    "CAUGHT_UP: CAUGHT_UP: WAITING:xy, ab",
    "CAUGHT_UP: CAUGHT_UP: RUNNING:xy, ''",
    "CAUGHT_UP: CAUGHT_UP: CAUGHT_UP:xy, xy"
  })
  void newDiskAdoptsLineageOrFoundsItWithMajority(String answers, String expected) {
    assertEquals(
        lineage(expected).text(), controllers(answers).extend(Lineage.EMPTY).text());
  }

  @ParameterizedTest
  @CsvSource({
    "CAUGHT_UP:ab CAUGHT_UP:bc RUNNING:, abc",
    "CAUGHT_UP:ab CAUGHT_UP:ab CAUGHT_UP:xy, ab",
    "CAUGHT_UP:ab CAUGHT_UP:xy RUNNING:xy, ab",
    "CAUGHT_UP:ab CAUGHT_UP:xy CAUGHT_UP:yz, xyz"
  })
  void neverMergesTwoInstallations(String answers, String expected) {
    assertEquals(
        lineage(expected).text(), controllers(answers).extend(lineage("ab")).text());
  }
}
