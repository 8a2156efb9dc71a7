package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.faults.schedule.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CI deploys no variant, so this test notices if a change of the checklist breaks one. */
class ChecklistFileTest {
  @Test
  void compilesWithAllVariants(@TempDir Path project) throws IOException {
    String text = new ChecklistFile("drill", "shop", "storage").with(EnumSet.allOf(Variant.class));
    Path file = Files.writeString(project.resolve("kafka.yaml"), text);
    Findings findings = new Findings();
    assertTrue(
        KafkaCompiler.compile(project, file, findings).isPresent(),
        () -> findings.sorted() + "\n" + text);
  }
}
