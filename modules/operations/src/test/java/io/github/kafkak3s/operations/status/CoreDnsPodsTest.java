package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.collect.KubectlOutput;
import io.github.kafkak3s.operations.status.diagnosis.network.DnsProblems;
import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests CoreDNS diagnosis from kubectl output for a cluster whose node-3 is down. */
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
}
