package io.github.kafkak3s.tasks;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.github.kafkak3s.FuzzRun;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the import of manifests into kafka.yaml. */
class ImportFuzz {
  private static FuzzRun run;

  @BeforeAll
  static void startFuzzRun() throws IOException {
    ImportFuzzTarget imports = new ImportFuzzTarget(Files.createTempDirectory("kafka-k3s-fuzz"));
    // Allow 30 seconds per input, because an input can contain several clusters, and each cluster
    // is compiled once for every imported value.
    run = new FuzzRun(
        "imports", Duration.ofSeconds(30), imports::importManifests, imports::writeManifests);
  }

  @AfterAll
  static void printFuzzSummary() {
    run.printSummary();
  }

  @MethodSource("io.github.kafkak3s.FuzzSeeds#bytes")
  @FuzzTest
  void fuzzManifestImport(byte[] bytes) throws IOException {
    run.runInput(bytes);
  }
}
