package io.github.kafkak3s.tasks;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.github.kafkak3s.FuzzRun;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the preparation of local pods for {@code rehearse} and {@code start}. */
class PodsFuzz {
  private static FuzzRun run;

  @BeforeAll
  static void startFuzzRun() throws IOException {
    PodsFuzzTarget pods = new PodsFuzzTarget(Files.createTempDirectory("kafka-k3s-fuzz"));
    run = new FuzzRun("pods", pods::preparePods, pods::writeManifests);
  }

  @AfterAll
  static void printFuzzSummary() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.FuzzSeeds#bytes")
  @FuzzTest
  void fuzzLocalPodPreparation(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
