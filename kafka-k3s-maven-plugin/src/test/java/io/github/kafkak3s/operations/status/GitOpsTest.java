package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests the commands for an Argo CD Application. */
class GitOpsTest {
  @Test
  void supportsApplicationInAnotherNamespace() {
    GitOps usual = GitOps.ofApplication("kafka");
    assertEquals("kubectl -n argocd describe application kafka", usual.describe());
    assertEquals("argocd app sync kafka", usual.sync());
    GitOps other = GitOps.ofApplication("team-a_kafka-prod");
    assertEquals("kubectl -n team-a describe application kafka-prod", other.describe());
    assertEquals("argocd app sync team-a/kafka-prod", other.sync());
  }
}
