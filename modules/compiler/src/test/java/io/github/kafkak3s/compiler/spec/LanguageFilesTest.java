package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests that the committed JSON Schema and reference page are up to date. */
class LanguageFilesTest {
  @Test
  void schemaIsUpToDate() throws IOException {
    assertUpToDate("docs/" + KafkaYamlSchema.FILE_NAME, KafkaYamlSchema.generateJson());
    assertUpToDate("docs/" + KafkaYamlSchema.TEAM_FILE_NAME, KafkaYamlSchema.generateTeamJson());
  }

  @Test
  void referencePageIsUpToDate() throws IOException {
    assertUpToDate("docs/kafka-yaml.md", KafkaYamlReferencePage.generateMarkdown());
  }

  private static void assertUpToDate(String name, String text) throws IOException {
    GoldenFiles.assertFileMatches(CaseFiles.repositoryRoot().resolve(name), text);
  }
}
