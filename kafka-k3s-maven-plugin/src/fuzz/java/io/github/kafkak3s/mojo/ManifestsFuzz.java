package io.github.kafkak3s.mojo;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.github.kafkak3s.FuzzRun;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes {@code lint} with mutated manifests from the project's test cases. */
class ManifestsFuzz {
  private static FuzzRun run;

  @BeforeAll
  static void begin() throws IOException {
    LintFuzzTarget lint = new LintFuzzTarget();
    run = new FuzzRun("manifests", lint::lintFuzzedManifests, lint::write);
  }

  @AfterAll
  static void end() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.Seeds#bytes")
  @FuzzTest
  void manifests(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
