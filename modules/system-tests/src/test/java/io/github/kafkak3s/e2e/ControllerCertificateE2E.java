package io.github.kafkak3s.e2e;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test of renewing short-lived certificates on three dedicated controllers and one
 * broker. None of these pods runs the readiness agent.
 */
@OnCluster
class ControllerCertificateE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("controllers");

  @Test
  void renewsCertificatesOnDedicatedControllers() {
    String pools = """
        {quorum: {roles: [controller], replicas: 3, firstNodeId: 0, %1$s},
           broker: {roles: [broker], replicas: 1, firstNodeId: 10, %1$s}}\
        """.formatted(TestCluster.SMALL_POOL_FIELDS);
    new CertificateRenewalScenarios(testCluster)
        .runScenarios("dedicated", pools, id -> "kafka-quorum-" + id);
  }
}
