package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how host names resolve from the pods of a bundle. */
class HostNamesTest {
  /**
   * Manifests in which the namespace, a Service and the StatefulSet are all named "kafka". One pod
   * also has its own Service.
   */
  private static final String SAME_NAME_MANIFESTS = """
      apiVersion: v1
      kind: Service
      metadata: {name: kafka, namespace: kafka}
      spec: {clusterIP: None, selector: {app: kafka}, ports: [{port: 9092}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: kafka-0, namespace: kafka}
      spec:
        type: NodePort
        selector: {statefulset.kubernetes.io/pod-name: kafka-0}
        ports: [{port: 19094, targetPort: 9094, nodePort: 32000}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: bootstrap, namespace: kafka}
      spec: {selector: {app: kafka}, ports: [{port: 80, targetPort: client}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: away, namespace: kafka}
      spec: {type: ExternalName, externalName: kafka.example.com}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka, namespace: kafka}
      spec:
        serviceName: kafka
        replicas: 2
        template:
          metadata: {labels: {app: kafka}}
          spec:
            hostAliases: [{ip: 192.168.1.5, hostnames: [nas, backup.lan]}]
            containers: [{name: kafka, image: "apache/kafka:4.3.1", ports: [{name: client, containerPort: 9092}]}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: tools}
      spec:
        template:
          metadata: {labels: {app: registry}}
          spec:
            hostname: registry-host
            subdomain: registries
            containers: [{name: registry, image: "apicurio/registry:3"}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registries, namespace: tools}
      spec: {clusterIP: None, selector: {app: registry}}
      """;

  private static final ManifestModel BUNDLE = TestModels.fromYaml(SAME_NAME_MANIFESTS);

  private static String describeResolution(ResolvedHost host) {
    return host.kind()
        + host.pod()
            .map(pod -> " " + pod.workload().podName(pod.index()))
            .or(() -> host.service().map(service -> " " + service.object().qualifiedName()))
            .orElse("");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-0.kafka, POD kafka-0",
    "kafka-1.kafka, POD kafka-1",
    "KAFKA-1.Kafka, POD kafka-1",
    "kafka-1.kafka.kafka, POD kafka-1",
    "kafka-1.kafka.kafka.svc, POD kafka-1",
    "kafka-1.kafka.kafka.svc.cluster.local, POD kafka-1",
    "kafka-1.kafka.kafka.svc.cluster.local., POD kafka-1",
    "kafka-1.kafka.kafka.svc.k8s.example.org, POD kafka-1",
    "kafka-1.kafka., OUTSIDE",
    "kafka-2.kafka, NO_SUCH_POD kafka-2",
    "kafka-0.bootstrap, BELOW_OTHER_SERVICE kafka-0",
    "kafka-1, BARE_POD kafka-1",
    "kafka-0, SERVICE kafka/kafka-0",
    "kafka-0.kafka.svc, SERVICE kafka/kafka-0",
    "kafka-1.kafka.svc, NO_SERVICE",
    "kafka, SERVICE kafka/kafka",
    "kafka.kafka, SERVICE kafka/kafka",
    "bootstrap.kafka.svc.cluster.local, SERVICE kafka/bootstrap",
    "bootstrap.tools.svc.cluster.local, OTHER_NAMESPACE kafka/bootstrap",
    "bootstrap.shop.svc.cluster.local, OTHER_NAMESPACE kafka/bootstrap",
    "orders.shop.svc.cluster.local, NOT_IN_BUNDLE",
    "kafka-0.kafka.tools, OTHER_NAMESPACE kafka-0",
    "registries, OTHER_NAMESPACE tools/registries",
    "registries.tools, SERVICE tools/registries",
    "registry-host.registries.tools, POD registry-?",
    "zookeeper, UNKNOWN_LABEL",
    "kafka.lan, OUTSIDE",
    "kafka-0.lan, OUTSIDE",
    "kafka.example.com, OUTSIDE",
    "kafka-0.kafka.example.com, OUTSIDE",
    "kafka-0.my-company.com, OUTSIDE",
    "kafka..kafka, OUTSIDE",
    "., OUTSIDE",
    "localhost, LOOPBACK",
    "127.0.0.1, LOOPBACK",
    "::1, LOOPBACK",
    "192.168.1.5, ADDRESS",
    "fe80::1%eth0, ADDRESS",
    "0.0.0.0, WILDCARD",
    "::, WILDCARD"
  })
  void resolvesHostsFromSameNamespace(String host, String expected) {
    assertEquals(expected, describeResolution(BUNDLE.dns().resolve(host, "kafka")));
  }

  @ParameterizedTest
  @CsvSource({
    "registries, SERVICE tools/registries",
    "registry-host.registries, POD registry-?",
    "registry-host, BARE_POD registry-?",
    "kafka-0.kafka, SERVICE kafka/kafka-0",
    "kafka-1.kafka, OTHER_NAMESPACE kafka-1",
    "kafka-1.kafka.kafka, POD kafka-1",
    "kafka, OTHER_NAMESPACE kafka/kafka"
  })
  void resolvesHostsFromOtherNamespace(String host, String expected) {
    assertEquals(expected, describeResolution(BUNDLE.dns().resolve(host, "tools")));
  }

  @ParameterizedTest
  @CsvSource({
    "nas, HOSTS_FILE",
    "backup.lan, HOSTS_FILE",
    "kafka-0, SERVICE kafka/kafka-0",
    "kafka-1, HOSTS_FILE kafka-1",
    "kafka-1.kafka.kafka.svc.cluster.local, HOSTS_FILE kafka-1",
    "kafka-1.kafka, POD kafka-1"
  })
  void resolvesPodHostNameAndAliasesFromHostsFile(String host, String expected) {
    PodIdentity second = BUNDLE.nodes().get(1).pod();
    assertEquals(expected, describeResolution(BUNDLE.dns().resolve(host, second)));
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, 9092, 9092",
    "kafka-0.kafka, 9094, 9094",
    "kafka-0, 19094, 9094",
    "kafka-0, 9094, ",
    "bootstrap, 80, 9092",
    "bootstrap, 9092, ",
    "registries.tools, 9092, ",
    "away, 9092, "
  })
  void mapsServicePortToPodPort(String host, int port, Integer expected) {
    Workload brokers = BUNDLE.kafkaWorkloads().get(0);
    assertEquals(
        Optional.ofNullable(expected),
        BUNDLE.dns().resolve(host, "kafka").findTargetPort(brokers, port));
  }

  @Test
  void doesNotMistakeLocalDomainForNamespace() {
    ManifestModel bundle =
        TestModels.fromYaml(SAME_NAME_MANIFESTS.replaceAll(", namespace: [a-z]+", ""));
    assertEquals("POD kafka-1", describeResolution(bundle.dns().resolve("kafka-1.kafka", "")));
    assertEquals(
        "POD kafka-1", describeResolution(bundle.dns().resolve("kafka-1.kafka.prod.svc", "")));
    assertEquals(
        "SERVICE bootstrap", describeResolution(bundle.dns().resolve("bootstrap.prod.svc", "")));
    assertEquals("OUTSIDE", describeResolution(bundle.dns().resolve("bootstrap.lan", "")));
    assertEquals("OUTSIDE", describeResolution(bundle.dns().resolve("kafka-0.my-company.com", "")));
  }

  @Test
  void infersClusterDomainFromManifests() {
    String text =
        SAME_NAME_MANIFESTS + "---\nkind: ConfigMap\napiVersion: v1\nmetadata: {name: clients}\n"
            + "data: {servers: 'kafka.kafka.svc.k8s.example.org:9092'}\n";
    ManifestModel bundle = TestModels.fromYaml(text);
    assertEquals(
        "kafka-1.kafka.kafka.svc.k8s.example.org",
        bundle.dns().fullName(bundle.nodes().get(1).pod()));
    assertEquals(
        "kafka-1.kafka.kafka.svc.cluster.local",
        BUNDLE.dns().fullName(BUNDLE.nodes().get(1).pod()));
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, LOOPBACK",
    "localhost., LOOPBACK",
    "LOCALHOST, LOOPBACK",
    "ip6-localhost, LOOPBACK",
    "127.0.1.1, LOOPBACK",
    "127.1, LOOPBACK",
    "0:0:0:0:0:0:0:1, LOOPBACK",
    "::ffff:127.0.0.1, LOOPBACK",
    "::ffff:10.0.0.1, IPV6",
    "::10, IPV6",
    "1::, IPV6",
    "0:0:0:0:0:0:0:0, WILDCARD",
    "10.43.0.10, IPV4",
    "127.example.com, NAME",
    "1.2.3.4.5, NAME",
    "localhost.example.com, NAME"
  })
  void classifiesHostsBySyntax(String host, HostSyntax expected) {
    assertEquals(expected, HostSyntax.classify(host));
  }
}
