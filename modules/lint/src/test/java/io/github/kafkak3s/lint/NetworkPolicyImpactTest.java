package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a policy that blocks both clients and Kafka nodes is reported for the nodes. */
class NetworkPolicyImpactTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "[{ports: [{port: 9093}]}]",
        "[{ports: [{port: client}]}]",
        "[{from: [{podSelector: {matchLabels: {app: shop}}}], ports: [{port: 9092}]}]"
      })
  void blockedKafkaNodesOutrankBlockedClients(String ingress) throws IOException {
    Map<String, String> texts = new TreeMap<>(MutationBase.read("pod-index").texts());
    texts.compute(
        "kafka.yaml",
        (name, text) -> text.replace("INTERNAL://:9092", "APPS://:9094,INTERNAL://:9092")
            .replace("INTERNAL://$(POD", "APPS://$(POD_NAME).kafka:9094,INTERNAL://$(POD")
            .replace("INTERNAL:PLAINTEXT", "APPS:PLAINTEXT,INTERNAL:PLAINTEXT"));
    texts.put("policy.yaml", """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: kafka, namespace: events}
        spec: {podSelector: {}, policyTypes: [Ingress], ingress: %s}
        """.formatted(ingress));
    List<ObjectFinding> findings =
        Bundles.runRules(Bundles.rulesWithIds("KK5014"), Bundles.parse(texts, LintContext.NONE));

    assertEquals(1, findings.size(), findings::toString);
    String message = findings.get(0).finding().message();
    assertTrue(message.contains("blocks the pods of StatefulSet \"kafka\""), message);
  }
}
