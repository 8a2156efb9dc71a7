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
  static void begin() throws IOException {
    ScriptFuzzTarget scripts = new ScriptFuzzTarget();
    run = new FuzzRun("scripts", scripts::evaluate, scripts::write);
  }

  @AfterAll
  static void end() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.Seeds#bytes")
  @FuzzTest
  void script(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
