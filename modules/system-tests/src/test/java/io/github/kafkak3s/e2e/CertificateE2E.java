package io.github.kafkak3s.e2e;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test of renewing short-lived certificates on three combined broker and controller
 * nodes.
 */
@OnCluster
class CertificateE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("certificate");

  @Test
  void renewsCertificatesOnCombinedNodes() {
    String pools = "{kafka: {replicas: 3, %s}}".formatted(TestCluster.SMALL_POOL_FIELDS);
    new CertificateRenewalScenarios(testCluster)
        .runScenarios("combined", pools, id -> "kafka-" + id);
  }
}
