package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no page or message advises deleting a PVC that may hold the only copy of a record. */
class PvcDeletionAdviceTest {
  private static final Pattern DELETE_COMMAND =
      Pattern.compile("kubectl .*delete (\\S+,)?(pvc|pv|persistentvolume)");

  /**
   * Matches a precaution against data loss: a link to the replica check, or a reclaim policy that
   * keeps the volume's files.
   */
  private static final Pattern PRECAUTION = Pattern.compile(
      "#check-for-partitions-without-another-replica\\)|\"persistentVolumeReclaimPolicy\":\"Retain\"");

  private static final Pattern DELETE_ADVICE = Pattern.compile(
      "\\b(delete|replace|recreate) (\\w+ )?(pvc|persistentvolumeclaim|claim)s?\\b|\\ba new (claim|pvc)\\b",
      Pattern.CASE_INSENSITIVE);

  @Test
  void everyDocsSectionHasPrecautionBeforePvcDeletion() throws IOException {
    List<String> unguarded = new ArrayList<>();
    int deletions = 0;
    for (Path page : findFiles("docs", ".md")) {
      for (String section : Files.readString(page).split("(?m)^##+ ", -1)) {
        Matcher deletion = DELETE_COMMAND.matcher(section);
        if (deletion.find()) {
          deletions++;
          if (!PRECAUTION.matcher(section).region(0, deletion.start()).find()) {
            unguarded.add(page.getFileName() + ": " + deletion.group());
          }
        }
      }
    }
    assertTrue(deletions > 0);
    assertEquals(List.of(), unguarded);
  }

  /**
   * This test does not cover the messages of the {@code status} goal, because that goal can query
   * the replicas itself before it advises deleting a PVC.
   */
  @ParameterizedTest
  @ValueSource(strings = {"modules/compiler", "modules/lint", "modules/tasks"})
  void pvcDeletionAdviceRefersToReplicaCheck(String module) throws IOException {
    List<String> unguarded = new ArrayList<>();
    for (Path source : findFiles(module + "/src/main/java", ".java")) {
      Files.readString(source)
          .replaceAll("\"\\s*\\+\\s*\"", "")
          .lines()
          .filter(line -> line.contains("\""))
          .filter(line -> DELETE_ADVICE.matcher(line).find())
          .filter(line -> !line.contains("docs/replace-a-disk.md"))
          .forEach(line -> unguarded.add(source.getFileName() + ": " + line.strip()));
    }
    assertEquals(List.of(), unguarded);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "to reset a single pod, delete its PersistentVolumeClaim",
        "give one pod at a time a new claim",
        "replace the PVCs",
        "kubectl -n %s delete pvc %s"
      })
  void recognizesDeletionAdvice(String message) {
    assertTrue(DELETE_ADVICE.matcher(message).find());
  }

  private static List<Path> findFiles(String directory, String extension) throws IOException {
    try (Stream<Path> all = Files.walk(CaseFiles.repositoryRoot().resolve(directory))) {
      List<Path> files = all.filter(file -> file.toString().endsWith(extension)).toList();
      assertFalse(files.isEmpty(), directory);
      return files;
    }
  }
}
