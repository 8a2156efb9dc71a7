package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.DocumentationExamples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.junit.jupiter.api.Test;

/** Follows the production checklist up to the rehearsal of a restore. */
@MojoTest
@Basedir("src/test/resources/goals")
class RestoreRehearsalTest extends GitProjectCases {
  private static final Path DOCS = CaseFiles.repositoryRoot().resolve("docs");
  private static final Pattern ENVIRONMENTS =
      Pattern.compile("(?s)```yaml\\R(environments:.*?)```");

  @Test
  void rehearsalFormsWhileProductionHasBootstrappingOff() throws Exception {
    MojoExtension.setVariableValueToObject(generate, "skipLint", false);
    String checklist =
        DocumentationExamples.readExampleFiles(DOCS.resolve("production.md")).get("kafka.yaml");
    Path file = Files.writeString(directory.resolve("kafka.yaml"), checklist);
    commitToMain();
    edit("bootstrap: true", "bootstrap: false");
    run(generate);
    commit();

    String environments = ENVIRONMENTS
        .matcher(Files.readString(DOCS.resolve("backup.md")))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
    Files.writeString(file, Files.readString(file) + environments);
    String output = run(generate);

    assertFalse(output.contains("KK2121"), output);
    assertTrue(mayBootstrap("rehearsal"));
    assertFalse(mayBootstrap("production"));
  }

  private boolean mayBootstrap(String environment) throws Exception {
    return Files.readAllLines(directory.resolve("deploy/" + environment + "/kafka-configmap.yaml"))
        .contains("    bootstrap=true");
  }
}
