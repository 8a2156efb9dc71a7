package io.github.kafkak3s.provision;

import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Provisions users on one Kafka release. {@link ProvisionAllReleasesTest} runs more cases, on all
 * releases.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "starts a broker on a loopback address")
@Tag("slow")
class ProvisionUserTest {
  @TestFactory
  Stream<DynamicTest> provisionsUsers() throws Exception {
    return ProvisionUserCases.essentialCasesFor(SampleBundles.RELEASE);
  }
}
