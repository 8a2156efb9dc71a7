package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests the commands for an Argo CD Application. */
class GitOpsTest {
  @Test
  void supportsApplicationInAnotherNamespace() {
    GitOps usual = GitOps.ofApplication("kafka");
    assertEquals("kubectl -n argocd describe application kafka", usual.describeCommand());
    assertEquals("argocd app sync kafka", usual.syncCommand());
    GitOps other = GitOps.ofApplication("team-a_kafka-prod");
    assertEquals("kubectl -n team-a describe application kafka-prod", other.describeCommand());
    assertEquals("argocd app sync team-a/kafka-prod", other.syncCommand());
  }
}
