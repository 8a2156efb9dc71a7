package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;

/** Tests that the goals print the README's console example for the README's kafka.yaml. */
@MojoTest
@Basedir("src/test/resources/goals")
class ReadmeExampleTest extends GitProjectCases {
  @Test
  void generatesTheListedFilesAndRejectsTheMistake() throws Exception {
    writeKafkaYaml("");
    run(generate);
    assertEquals(
        Set.of(codeBlocks("text").get(0).strip().split("\\s+", -1)),
        CaseFiles.readFiles(directory.resolve("deploy/kafka")).keySet());

    writeKafkaYaml(inlineTopics().get(0));
    assertThrows(MojoFailureException.class, generate::execute);
    String log = loggedText();
    assertTrue(codeBlocks("text").get(1).lines().allMatch(log::contains), log);
  }

  @Test
  void checkFailsUntilManifestsAreGenerated() throws Exception {
    List<String> excerpts = List.of(codeBlocks("console").get(0).split("\n\n", -1));
    assertEquals(3, excerpts.size());
    writeKafkaYaml(inlineTopics().get(1));
    MojoExtension.setVariableValueToObject(check, "base", null);
    MojoExtension.setVariableValueToObject(check, "variables", Map.of());
    commitToMain();
    edit("retention.ms: 7d", "retention.ms: 1d");

    String failure = assertThrows(MojoFailureException.class, check::execute).getMessage();
    assertExcerpt(excerpts.get(0), "check", failure.replaceAll("mvn \\S+:", "mvn kafka-k3s:"));
    assertExcerpt(excerpts.get(1), "generate", run(generate));
    assertExcerpt(excerpts.get(2), "check", run(check));
  }

  private static void assertExcerpt(String excerpt, String goal, String output) {
    List<String> lines = excerpt.replaceAll("(?m)^\\[[A-Z]+] ", "").lines().toList();
    assertEquals("$ mvn kafka-k3s:" + goal, lines.get(0));
    assertTrue(output.lines().toList().containsAll(lines.subList(1, lines.size())), output);
  }

  private void writeKafkaYaml(String extraField) throws IOException {
    Files.writeString(
        directory.resolve("kafka.yaml"), codeBlocks("yaml").get(0) + extraField.indent(2));
  }

  private static List<String> inlineTopics() throws IOException {
    return findInReadme("`(topics: .*?)`");
  }

  private static List<String> codeBlocks(String language) throws IOException {
    return findInReadme("(?s)```" + language + "\n(.*?)```");
  }

  private static List<String> findInReadme(String regex) throws IOException {
    String readme = Files.readString(CaseFiles.repositoryRoot().resolve("README.md"));
    return Pattern.compile(regex)
        .matcher(readme.replace("\r\n", "\n"))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
