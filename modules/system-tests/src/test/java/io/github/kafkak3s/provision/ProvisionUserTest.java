package io.github.kafkak3s.provision;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Provisions users on one Kafka release. {@link ProvisionAllReleasesTest} runs more cases, on all
 * releases.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class ProvisionUserTest {
  @TestFactory
  Stream<DynamicTest> provisionsUsers() throws Exception {
    return ProvisionUserCases.essentialCasesFor(SampleBundles.RELEASE);
  }
}
