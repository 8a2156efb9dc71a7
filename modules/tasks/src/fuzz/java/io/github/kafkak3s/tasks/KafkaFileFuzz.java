package io.github.kafkak3s.tasks;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.github.kafkak3s.FuzzRun;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes {@code lint} with mutated kafka.yaml files from the golden bundles. */
class KafkaFileFuzz {
  private static FuzzRun run;

  @BeforeAll
  static void startFuzzRun() throws IOException {
    LintFuzzTarget lint = new LintFuzzTarget();
    run = new FuzzRun("kafka-yaml", lint::lintFuzzedKafkaFile, lint::writeKafkaFile);
  }

  @AfterAll
  static void printFuzzSummary() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.FuzzSeeds#bytes")
  @FuzzTest
  void fuzzKafkaYamlLint(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
