package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.collect.KubectlOutput;
import io.github.kafkak3s.operations.status.diagnosis.network.DnsProblems;
import io.github.kafkak3s.operations.status.model.CoreDnsPods;
import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests CoreDNS diagnosis for a cluster whose node-3 is down, and the notices about its placement.
 */
class CoreDnsPodsTest {
  private static final String HEADER =
      "NAME              READY   STATUS        RESTARTS      AGE   IP          NODE     NOMINATED NODE\n";
  private static final String STALE =
      "coredns-bc-t82bq  1/1     Running       0             73m   10.42.3.9   node-3   <none>\n";
  private static final String READY =
      "coredns-bc-x7k2p  1/1     Running       2 (21h ago)   73m   10.42.1.4   node-1   <none>\n";
  private static final String TERMINATING =
      "coredns-bc-t82bq  1/1     Terminating   0             78m   10.42.3.9   node-3   <none>\n";
  private static final String PENDING =
      "coredns-bc-m4v8d  0/1     Pending       0             5s    <none>      <none>   <none>\n";
  private static final String FAILING =
      "coredns-bc-m4v8d  0/1     CrashLoopBackOff   4 (9s ago)   5m   10.42.1.7   node-1   <none>\n";

  private static Optional<String> diagnoseDns(String... pods) throws Exception {
    LiveObjects nodes = KubectlOutput.parseObjects("test", """
        {"kind": "List", "items": [
          {"kind": "Node", "metadata": {"name": "node-1"},
           "status": {"conditions": [{"type": "Ready", "status": "True"}]}},
          {"kind": "Node", "metadata": {"name": "node-3"},
           "status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}]}
        """);
    return DnsProblems.diagnoseCoreDns(
            KubectlOutput.parseCoreDnsPods(new QueryResult(HEADER + String.join("", pods), "")),
            new KubernetesNodes(nodes))
        .map(problem -> problem.cause().replaceFirst("\\. .*", ""));
  }

  @Test
  void reportsNothingWhenReplicaRunsOnHealthyNode() throws Exception {
    assertEquals(Optional.empty(), diagnoseDns(STALE, READY));
  }

  @Test
  void reportsMissingCoreDnsPods() throws Exception {
    assertEquals(Optional.of("CoreDNS has no pod"), diagnoseDns());
  }

  @Test
  void ignoresStaleReadinessOnFailedNode() throws Exception {
    assertEquals(Optional.of("CoreDNS is down, because it ran only on node-3"), diagnoseDns(STALE));
    assertEquals(
        Optional.of("CoreDNS is down, because it ran only on node-3"),
        diagnoseDns(TERMINATING, PENDING));
  }

  @Test
  void reportsCrashingPodAsNotReady() throws Exception {
    assertEquals(Optional.of("CoreDNS is not ready"), diagnoseDns(FAILING));
  }

  private static String describeRisk(List<String> servers, String... nodesOfPods) throws Exception {
    List<String> items = new ArrayList<>();
    for (String name : List.of("node-1", "node-2", "node-3")) {
      String labels =
          servers.contains(name) ? "\"node-role.kubernetes.io/control-plane\": \"true\"" : "";
      items.add("{\"kind\": \"Node\", \"metadata\": {\"name\": \"%s\", \"labels\": {%s}}}"
          .formatted(name, labels));
    }
    LiveObjects nodes =
        KubectlOutput.parseObjects("test", "{\"kind\": \"List\", \"items\": " + items + "}");
    List<CoreDnsPods.Pod> pods =
        Stream.of(nodesOfPods).map(node -> new CoreDnsPods.Pod(node, true)).toList();
    return new CoreDnsPods(true, pods)
        .riskNotice(new KubernetesNodes(nodes), false)
        .map(notice -> notice.replaceFirst("\\. .*", ""))
        .orElse("none");
  }

  @Test
  void reportsAnyReplicaOnOnlyServer() throws Exception {
    List<String> server = List.of("node-1");
    assertEquals(
        "its only replica runs on node-1, the only K3s server", describeRisk(server, "node-1"));
    assertEquals(
        "a replica runs on node-1, the only K3s server", describeRisk(server, "node-2", "node-1"));
    assertEquals("none", describeRisk(server, "node-2", "node-3"));
  }

  @Test
  void acceptsReplicaOnOneOfThreeServers() throws Exception {
    List<String> servers = List.of("node-1", "node-2", "node-3");
    assertEquals("none", describeRisk(servers, "node-1", "node-2"));
    assertEquals("its only replica runs on node-1", describeRisk(servers, "node-1"));
  }

  @Test
  void reportsReplicasThatRunOnOneNode() throws Exception {
    List<String> server = List.of("node-1");
    assertEquals("it runs only on node-2", describeRisk(server, "node-2", "node-2"));
    assertEquals("it runs only on node-2", describeRisk(server, "node-2", CoreDnsPods.NO_NODE));
  }

  @Test
  void namesReplicationOnlyIfKafkaNeedsDns() {
    CoreDnsPods dns = new CoreDnsPods(true, List.of(new CoreDnsPods.Pod("node-2", true)));
    KubernetesNodes nodes = new KubernetesNodes(new LiveObjects(List.of()));

    assertTrue(dns.riskNotice(nodes, true).orElseThrow().contains("cannot replicate"));
    assertFalse(dns.riskNotice(nodes, false).orElseThrow().contains("cannot replicate"));
  }
}
