package io.github.kafkak3s.compiler.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the patterns of all JSON Schemas in a JavaScript engine, as editors and Ajv run them. */
@Requires(Requirement.NODE)
@Tag("slow")
class SchemaPatternsTest {
  /** Prints the patterns that are not valid ECMA-262, and then the number of patterns. */
  private static final String SCRIPT = """
      let count = 0;
      for (const file of process.argv.slice(1)) {
        JSON.parse(require('fs').readFileSync(file, 'utf8'), (key, value) => {
          const patterns = key === 'patternProperties' ? Object.keys(value) : key === 'pattern' ? [value] : [];
          for (const pattern of patterns.filter(each => typeof each === 'string')) {
            count++;
            try { new RegExp(pattern, 'u'); } catch (e) { console.log(e.message); }
          }
          return value;
        });
      }
      console.log(count);
      """;

  @Test
  void allPatternsAreValidEcmaScript() throws Exception {
    List<String> command = new ArrayList<>(List.of("node", "-e", SCRIPT));
    try (Stream<Path> files = Files.list(CaseFiles.repositoryRoot().resolve("docs"))) {
      files.map(Path::toString).filter(name -> name.endsWith(".schema.json")).forEach(command::add);
    }

    Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output =
        new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();

    assertEquals(0, node.waitFor(), output);
    assertTrue(output.matches("[1-9][0-9]+"), output);
  }
}
