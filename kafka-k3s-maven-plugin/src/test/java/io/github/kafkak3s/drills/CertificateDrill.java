package io.github.kafkak3s.drills;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end test of renewing short-lived certificates on three combined broker and controller
 * nodes.
 */
@OnCluster
class CertificateDrill {
  @RegisterExtension
  static final Drill drill = Drill.named("certificate");

  @Test
  void renewsCertificatesOnCombinedNodes() {
    String pools = "{kafka: {replicas: 3, %s}}".formatted(Drill.SMALL);
    new Renewals(drill).runScenarios("combined", pools, id -> "kafka-" + id);
  }
}
