package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the hosts file matches the records that cluster DNS would serve. */
class HostsFileTest {
  private static List<String> hostsFileLines(ManifestModel bundle) {
    KafkaCluster cluster = bundle.clusters().get(0);
    return new HostsFile(bundle, cluster)
        .sharedLines(cluster.nodes(), node -> "127.1.2." + node.index());
  }

  private static String dnsNamesOf(String name) {
    return name + ".streaming.svc.cluster.local " + name + ".streaming.svc " + name + ".streaming "
        + name;
  }

  @Test
  void resolvesServiceNamesAndHeadlessPodNames() {
    assertEquals(
        List.of(
            "127.1.2.0 " + dnsNamesOf("events-peers"),
            "127.1.2.0 " + dnsNamesOf("events-0.events-peers"),
            "127.1.2.1 " + dnsNamesOf("events-peers"),
            "127.1.2.1 " + dnsNamesOf("events-1.events-peers"),
            "127.1.2.2 " + dnsNamesOf("events-peers"),
            "127.1.2.2 " + dnsNamesOf("events-2.events-peers"),
            "127.1.2.0 " + dnsNamesOf("events"),
            "127.1.2.1 " + dnsNamesOf("events"),
            "127.1.2.2 " + dnsNamesOf("events")),
        hostsFileLines(LocalBundles.loadHandWritten("environment")));
  }

  @Test
  void omitsPodNamesWithoutPublishNotReadyAddresses(@TempDir Path directory) throws Exception {
    assertEquals(
        List.of(
            "127.1.2.0 " + dnsNamesOf("events"),
            "127.1.2.1 " + dnsNamesOf("events"),
            "127.1.2.2 " + dnsNamesOf("events")),
        hostsFileLines(LocalBundles.loadHandWritten(
            "environment", directory, "  publishNotReadyAddresses: true\n", "")));
  }

  @Test
  void includesPodNameIfReadinessDoesNotDependOnDns(@TempDir Path directory) throws Exception {
    String own = "events-0.events.default.svc.cluster.local";
    ManifestModel bundle = LocalBundles.loadWithChange(
        Map.of(
            "one-node.yaml",
            Files.readString(CaseFiles.groupDirectory("lint/bases/one-node.yaml"))),
        directory,
        text -> text.replace("1@localhost", "1@" + own)
            .replace("  selector: {app: events}", "  clusterIP: None\n  selector: {app: events}")
            .replace(
                "        env:", "        readinessProbe: {tcpSocket: {port: 9092}}\n        env:"));
    assertTrue(hostsFileLines(bundle).stream().anyMatch(line -> line.contains(" " + own + " ")));
  }

  @Test
  void infersUnsetNamespaceFromHostNames(@TempDir Path directory) throws Exception {
    ManifestModel bundle = LocalBundles.loadWithChange(
        Map.of(
            "one-node.yaml",
            Files.readString(CaseFiles.groupDirectory("lint/bases/one-node.yaml"))),
        directory,
        text -> text.replace("//events:9092", "//events.shop.svc.cluster.local:9092"));
    assertEquals(
        List.of("127.1.2.0 events.shop.svc.cluster.local events.shop.svc events.shop events"),
        hostsFileLines(bundle));
  }

  @Test
  void omitsPodNamesForNonGoverningService(@TempDir Path directory) throws Exception {
    assertEquals(
        List.of(
            "127.1.2.0 " + dnsNamesOf("events-peers"),
            "127.1.2.1 " + dnsNamesOf("events-peers"),
            "127.1.2.2 " + dnsNamesOf("events-peers"),
            "127.1.2.0 " + dnsNamesOf("events"),
            "127.1.2.1 " + dnsNamesOf("events"),
            "127.1.2.2 " + dnsNamesOf("events")),
        hostsFileLines(LocalBundles.loadHandWritten(
            "environment", directory, "serviceName: events-peers", "serviceName: other")));
  }

  @Test
  void includesPodsOwnHostName() {
    ManifestModel bundle = LocalBundles.loadHandWritten("environment");
    KafkaNode node = bundle.nodes().get(1);
    assertEquals(
        "127.1.2.3 events-1.events-peers.streaming.svc.cluster.local events-1",
        new HostsFile(bundle, bundle.clusters().get(0)).podHostNameLine(node, "127.1.2.3"));
  }

  @Test
  void reportsServicePortThatDiffersFromTargetPort(@TempDir Path directory) throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment",
        directory,
        "  - name: client\n    port: 9092\n    targetPort: client",
        "  - name: client\n    port: 80\n    targetPort: client");
    List<String> untried = new HostsFile(bundle, bundle.clusters().get(0)).unsimulatedPorts();
    assertEquals(2, untried.size(), untried::toString);
    assertEquals(
        "port 80 of Service events (deploy/services.yaml:45:5): Services are not simulated, so connect to"
            + " port client of the pods",
        untried.get(1));
  }
}
