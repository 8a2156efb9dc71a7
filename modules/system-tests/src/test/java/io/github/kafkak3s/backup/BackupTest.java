package io.github.kafkak3s.backup;

import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests backup and restore on one Kafka release. {@link BackupAllReleasesTest} covers all releases.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per node")
@Tag("slow")
class BackupTest {
  @TestFactory
  Stream<DynamicTest> backupAndRestore() {
    return BackupCases.basicCases(SampleBundles.RELEASE);
  }
}
