package io.github.kafkak3s.provision;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the provisioner against one Kafka release. {@link ProvisionAllReleasesTest} covers all
 * releases.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class ProvisionTest {
  @TestFactory
  Stream<DynamicTest> provisionsTopics() throws Exception {
    return ProvisionCases.casesFor(SampleBundles.RELEASE);
  }
}
