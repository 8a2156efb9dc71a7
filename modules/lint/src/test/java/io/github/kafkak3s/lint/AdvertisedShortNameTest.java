package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests KK5002 for clients in a namespace other than the broker's. */
class AdvertisedShortNameTest {
  private static final String MANIFESTS = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus, namespace: data}
      spec:
        serviceName: pods
        selector: {matchLabels: {app: bus}}
        template:
          metadata: {labels: {app: bus}}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:4.1.0
                env:
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://%s:9092"}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: bus, namespace: data}, spec: {selector: {app: bus}, ports: [{port: 9092}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: pods, namespace: data}, spec: {selector: {app: bus}, clusterIP: None}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: bus, namespace: aliased}, spec: {type: ExternalName, externalName: bus.data.svc.cluster.local}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: till, namespace: %s}
      spec:
        containers: [{name: main, image: "app:1", env: [{name: KAFKA_BOOTSTRAP_SERVERS, value: "bus.data:9092"}]}]
        %s
      """;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true | bus | shop | ''
      true | pods | shop | ''
      true | bus-0.pods | shop | ''
      true | bus | shop | dnsConfig: {options: [{name: edns0}]}
      false | bus | data | ''
      false | bus | aliased | ''
      false | bus.data | shop | ''
      false | bus-0.pods.data.svc | shop | ''
      false | bus | shop | dnsConfig: {searches: [data.svc.cluster.local]}
      false | bus | shop | hostAliases: [{ip: 10.43.0.9, hostnames: [bus]}]
      """)
  void reportsHostThatClientCannotResolve(
      boolean isReported, String host, String namespace, String podField, @TempDir Path root)
      throws IOException {
    LintedTree tree = new LintedTree(root);
    tree.write("all.yaml", MANIFESTS.formatted(host, namespace, podField));

    assertEquals(isReported ? "KK5002 ERROR all.yaml" : "", tree.findings("KK5002"));
  }
}
