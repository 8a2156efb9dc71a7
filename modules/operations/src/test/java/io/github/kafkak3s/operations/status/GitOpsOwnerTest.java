package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.operations.status.model.GitOpsOwner;
import org.junit.jupiter.api.Test;

/** Tests the commands for an Argo CD Application. */
class GitOpsOwnerTest {
  @Test
  void supportsApplicationInAnotherNamespace() {
    GitOpsOwner usual = GitOpsOwner.ofApplication("kafka");
    assertEquals("kubectl -n argocd describe application kafka", usual.showErrorsCommand());
    assertEquals("argocd app sync kafka", usual.syncCommand());
    GitOpsOwner other = GitOpsOwner.ofApplication("team-a_kafka-prod");
    assertEquals("kubectl -n team-a describe application kafka-prod", other.showErrorsCommand());
    assertEquals("argocd app sync team-a/kafka-prod", other.syncCommand());
  }
}
