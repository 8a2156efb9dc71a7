package io.github.kafkak3s.provision;

import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Runs the provisioner against one Kafka release. {@link ProvisionAllReleasesTest} covers all
 * releases.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per node")
@Tag("slow")
class ProvisionTest {
  @TestFactory
  Stream<DynamicTest> provisionsTopics() throws Exception {
    return ProvisionCases.casesFor(SampleBundles.RELEASE);
  }
}
