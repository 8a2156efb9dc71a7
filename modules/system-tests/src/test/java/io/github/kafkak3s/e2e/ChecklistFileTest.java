package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.faults.schedule.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CI deploys no variant, so this test notices if a change of the checklist breaks one. */
class ChecklistFileTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void compilesWithAllVariants(boolean hasAgent, @TempDir Path project) throws IOException {
    Set<Variant> variants = EnumSet.allOf(Variant.class);
    if (hasAgent) {
      variants.remove(Variant.NO_AGENT);
    }
    String text = new ChecklistFile("drill", "shop", "storage").with(variants);
    assertTrue(text.contains("agent: " + hasAgent), text);
    Path file = Files.writeString(project.resolve("kafka.yaml"), text);
    Findings findings = new Findings();
    assertTrue(
        KafkaCompiler.compile(project, file, findings).isPresent(),
        () -> findings.sorted() + "\n" + text);
  }
}
