package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.tasks.ImportedTree.field;
import static io.github.kafkak3s.tasks.ImportedTree.summaryOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.importer.ImportResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an import keeps the DNS domain of the Kubernetes cluster. */
class ImportClusterDomainTest {
  private static final String STATEFUL_SET = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus, namespace: events}
      spec:
        serviceName: bus
        selector: {matchLabels: {app: bus}}
        template:
          metadata: {labels: {app: bus}}
          spec:
            containers:
            - name: kafka
              image: apache/kafka:4.1.1
              env:
              - {name: DOMAIN, value: from.variable}
              - {name: KAFKA_NODE_ID, value: '0'}
              - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
              - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
              - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
              - {name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://%s:9092'}
              - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '0@%s:9093'}
      """;

  private static final String CLIENT = """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: client, namespace: events}
      data: {url: '%s:9092'}
      """;

  @TempDir
  private Path root;

  @ParameterizedTest
  @CsvSource({
    "bus-0.bus.events.svc.corp.example, bus-0.bus.events.svc.corp.example, bus, corp.example",
    "bus-0.bus, bus-0.bus.events.svc.corp.example., bus, corp.example",
    "bus-0.bus.events.svc.Corp.Example, localhost, bus, corp.example",
    "bus-0.bus.events.svc.$(DOMAIN), localhost, bus, from.variable",
    "bus-0.bus, bus-0.bus, bus.events.svc.k8s, k8s",
    "bus-0.bus.events.svc.cluster.local, bus-0.bus.events.svc.cluster.local, bus, unset",
    "bus-0.bus.events.svc, bus-0.bus, other-bus.events.svc.remote.example, unset",
    "bus-0.bus, bus-0.bus, bus.events.svc.clusterset.local, unset"
  })
  void importsDomainOfKafkasOwnNames(String advertised, String voter, String client, String domain)
      throws IOException {
    ImportResult result = importWorkload(advertised, voter, client);

    assertEquals(domain, field(result, "clusterDomain"));
    assertFalse(summaryOf(result).contains("DNS domain"), summaryOf(result));
  }

  @Test
  void prefersDomainOfVotersAndNamesTheOther() throws IOException {
    ImportResult result =
        importWorkload("bus-0.bus.events.svc.lan", "bus-0.bus.events.svc.cluster.local", "bus");

    assertEquals("unset", field(result, "clusterDomain"));
    assertTrue(
        summaryOf(result).contains("DNS domain cluster.local, but the manifests also use lan."),
        summaryOf(result));
  }

  @Test
  void importsDomainOfStrimziBootstrapService() throws IOException {
    ImportResult result = new ImportedTree(root)
        .write("old.yaml", ImportedTree.cluster(ImportedTree.SCRAM, ImportedTree.SIMPLE))
        .write("client.yaml", CLIENT.formatted("loom-kafka-bootstrap.events.svc.corp.example"))
        .run();

    assertEquals("corp.example", field(result, "clusterDomain"));
  }

  private ImportResult importWorkload(String advertised, String voter, String client)
      throws IOException {
    return new ImportedTree(root)
        .write("old.yaml", STATEFUL_SET.formatted(advertised, voter))
        .write("client.yaml", CLIENT.formatted(client))
        .run();
  }
}
