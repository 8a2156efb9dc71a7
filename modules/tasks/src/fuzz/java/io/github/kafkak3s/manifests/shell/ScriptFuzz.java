package io.github.kafkak3s.manifests.shell;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.github.kafkak3s.FuzzRun;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the start script evaluator with mutated scripts from the corpus. */
class ScriptFuzz {
  private static FuzzRun run;

  @BeforeAll
  static void startFuzzRun() throws IOException {
    ScriptFuzzTarget scripts = new ScriptFuzzTarget();
    run = new FuzzRun("scripts", scripts::evaluateScript, scripts::writeScript);
  }

  @AfterAll
  static void printFuzzSummary() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.FuzzSeeds#bytes")
  @FuzzTest
  void fuzzStartScripts(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
