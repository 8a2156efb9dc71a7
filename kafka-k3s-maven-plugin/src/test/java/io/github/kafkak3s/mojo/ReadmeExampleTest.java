package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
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
  void checkFailsUntilManifestsAreGenerated() throws Exception {
    List<String> excerpts = List.of(codeBlock("console").split("\n\n", -1));
    assertEquals(3, excerpts.size());
    Files.writeString(directory.resolve("kafka.yaml"), codeBlock("yaml"));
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

  private static String codeBlock(String language) throws IOException {
    String readme = Files.readString(CaseFiles.repositoryRoot().resolve("README.md"));
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(readme.replace("\r\n", "\n"));
    assertTrue(block.find(), language);
    return block.group(1);
  }
}
