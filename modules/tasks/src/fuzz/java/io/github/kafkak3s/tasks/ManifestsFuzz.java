package io.github.kafkak3s.tasks;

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
  static void startFuzzRun() throws IOException {
    LintFuzzTarget lint = new LintFuzzTarget();
    run = new FuzzRun("manifests", lint::lintFuzzedManifests, lint::writeManifests);
  }

  @AfterAll
  static void printFuzzSummary() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.FuzzSeeds#bytes")
  @FuzzTest
  void fuzzManifestLint(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
