package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;

import io.github.kafkak3s.lab.LabBundles;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Kafka does not document that it adopts segment files, so every release line is tested. */
class BackupConsequences {
  @TestFactory
  Stream<DynamicContainer> everyRelease() {
    String selected = System.getProperty("kafka-k3s.lab", "");
    return LabBundles.RELEASES.stream()
        .filter(
            release -> selected.isEmpty() || List.of(selected.split(",", -1)).contains(release))
        .map(release -> dynamicContainer("Kafka " + release, BackupCases.withRestarts(release)));
  }

  @TestFactory
  Stream<DynamicTest> failures() {
    return BackupCases.withFailures(LabBundles.RELEASE);
  }
}
