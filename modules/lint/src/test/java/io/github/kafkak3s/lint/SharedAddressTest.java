package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a blocked Job that gets Kafka's address from the same ConfigMap as an application. */
class SharedAddressTest {
  private static final String OBJECTS = """
      {apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {KAFKA_BROKERS: "events:9092", PGHOST: db}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: events}
      spec: {podSelector: {matchLabels: {app: events}}, ingress: [{from: [{podSelector: {matchLabels: {app: %s}}}]}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: orders}
      spec:
        template:
          metadata: {labels: {app: orders}}
          spec: {containers: [{name: orders, image: "orders:1", envFrom: [{configMapRef: {name: shop}}]}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: vacuum}
      spec: {template: {spec: {containers: [{name: vacuum, image: "postgres:17", %s}], volumes: %s}}}
      """;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      orders | envFrom: [{configMapRef: {name: shop}}] | [] | WARNING
      orders | volumeMounts: [{name: c, mountPath: /c}] | [{name: c, configMap: {name: shop}}] | WARNING
      orders | volumeMounts: [{name: c, mountPath: /c}] | [{name: c, projected: {sources: [{configMap: {name: shop}}]}}] | WARNING
      other | envFrom: [{configMapRef: {name: shop}}] | [] | ERROR
      orders | env: [{name: BROKERS, valueFrom: {configMapKeyRef: {name: shop, key: KAFKA_BROKERS}}}] | [] | ERROR
      orders | env: [{name: BROKERS, value: "events:9092"}] | [] | ERROR
      """)
  void failsOnlyIfAClientIsCertainlyBlocked(
      String admitted, String container, String volumes, Severity severity) throws IOException {
    Map<String, String> texts = new TreeMap<>(MutationBase.read("one-node").texts());
    texts.put("shop.yaml", OBJECTS.formatted(admitted, container, volumes));
    assertEquals(
        List.of(severity),
        Bundles.runRules(Bundles.rulesWithIds("KK5014"), Bundles.parse(texts, LintContext.NONE))
            .stream()
            .map(each -> each.finding().severity())
            .toList());
  }
}
