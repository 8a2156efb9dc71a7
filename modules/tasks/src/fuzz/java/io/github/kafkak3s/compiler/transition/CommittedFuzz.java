package io.github.kafkak3s.compiler.transition;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.github.kafkak3s.FuzzRun;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the comparison of committed bundles with newly compiled bundles. */
class CommittedFuzz {
  private static FuzzRun run;

  @BeforeAll
  static void startFuzzRun() throws IOException {
    CommittedFuzzTarget committed = new CommittedFuzzTarget();
    run = new FuzzRun("committed", committed::compareMutatedBundle, committed::writeInputFiles);
  }

  @AfterAll
  static void printRunSummary() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.FuzzSeeds#bytes")
  @FuzzTest
  void committed(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
