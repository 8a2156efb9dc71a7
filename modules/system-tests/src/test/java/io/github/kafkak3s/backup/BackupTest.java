package io.github.kafkak3s.backup;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests backup and restore on one Kafka release. {@link BackupAllReleasesTest} covers all releases.
 */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
class BackupTest {
  @TestFactory
  Stream<DynamicTest> backupAndRestore() {
    return BackupCases.basicCases(SampleBundles.RELEASE);
  }
}
