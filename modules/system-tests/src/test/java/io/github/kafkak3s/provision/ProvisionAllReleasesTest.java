package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;

import io.github.kafkak3s.compiler.SampleBundles;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the provisioner against every supported Kafka release. */
@Tag("all-releases")
class ProvisionAllReleasesTest {
  /** Returns the cases for a release. */
  private interface CaseFactory {
    Stream<DynamicTest> casesFor(String release) throws Exception;
  }

  @TestFactory
  Stream<DynamicContainer> provisionsTopics() {
    return casesForEachRelease(ProvisionCases::casesFor);
  }

  @TestFactory
  Stream<DynamicContainer> provisionsUsers() {
    return casesForEachRelease(ProvisionUserCases::casesFor);
  }

  @TestFactory
  Stream<DynamicContainer> movesReplicas() {
    return casesForEachRelease(ProvisionMoveCases::casesFor);
  }

  private static Stream<DynamicContainer> casesForEachRelease(CaseFactory cases) {
    return SampleBundles.selectedReleases().map(release -> {
      try {
        return dynamicContainer("Kafka " + release, cases.casesFor(release));
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    });
  }
}
