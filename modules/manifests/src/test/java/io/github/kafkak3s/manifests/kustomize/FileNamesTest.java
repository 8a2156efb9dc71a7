package io.github.kafkak3s.manifests.kustomize;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileNamesTest {
  @ParameterizedTest
  @CsvSource({
    "'', kafka/./a.yaml, kafka/a.yaml",
    "kafka, ../base/a.yaml, base/a.yaml",
    "/kafka, a.yaml, /kafka/a.yaml",
    "./kafka, a.yaml, ./kafka/a.yaml",
    "./kafka, ../base, ./base",
    "., kafka, ./kafka"
  })
  void resolvedPathKeepsDirectoryPrefix(String directory, String path, String name) {
    assertEquals(name, FileNames.resolve(directory, path));
  }
}
