package io.github.kafkak3s.mojo;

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
  static void begin() throws IOException {
    LintFuzzTarget lint = new LintFuzzTarget();
    run = new FuzzRun("kafka-yaml", lint::lintFuzzedKafkaFile, lint::writeKafkaFile);
  }

  @AfterAll
  static void end() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.Seeds#bytes")
  @FuzzTest
  void kafkaFile(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
