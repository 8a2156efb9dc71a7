package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;

import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests backup and restore on every Kafka release line, because restore relies on undocumented
 * behaviour: Kafka loads segment files that were placed in its log directory.
 */
@Tag("all-releases")
class BackupAllReleasesTest {
  @TestFactory
  Stream<DynamicContainer> backsUpAndRestoresOnEveryRelease() {
    return SampleBundles.selectedReleases()
        .map(release ->
            dynamicContainer("Kafka " + release, BackupCases.basicAndRestartCases(release)));
  }

  @TestFactory
  Stream<DynamicTest> handlesBackupAndRestoreFailures() {
    return BackupCases.basicAndFailureCases(SampleBundles.RELEASE);
  }
}
