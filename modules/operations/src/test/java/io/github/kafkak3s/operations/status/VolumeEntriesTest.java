package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the kafka.yaml entries that {@code status} prints for the volumes of a running cluster. */
class VolumeEntriesTest {
  @Test
  void printsNodeAndDirectoryOfLocalAndHostPathVolumes() throws Exception {
    String volumes = volume(1, "node-3", "local: {path: /srv/a}")
        + volume(2, "node-1", "hostPath: {path: /srv/b/}")
        + volume(3, "node-2", "local: {path: /srv/c}");
    assertEquals(Optional.of("""
          nodePools:
            kafka:
              storage:
                nodes:
                  - node-3
                  - node-1
                  - node-2
                directories:
                  data-kafka-0: /srv/a
                  data-kafka-1: /srv/b
                  data-kafka-2: /srv/c
        """), entriesFor(volumes));
  }

  @Test
  void printsNothingUnlessEveryVolumeIsKnownToBeADirectory() throws Exception {
    String two =
        volume(1, "node-1", "local: {path: /srv/a}") + volume(2, "node-2", "local: {path: /srv/b}");
    assertEquals(Optional.empty(), entriesFor(two));
    assertEquals(
        Optional.empty(), entriesFor(two + volume(3, "node-3", "csi: {driver: longhorn}")));
  }

  private static String volume(int number, String node, String source) {
    return """
        PersistentVolume/pvc-%1$s: {kind: PersistentVolume, metadata: {name: pvc-%1$s}, spec: {%3$s,
          nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
            {key: kubernetes.io/hostname, operator: In, values: [%2$s]}]}]}}}},
        """.formatted(number, node, source);
  }

  private static Optional<String> entriesFor(String volumes) throws Exception {
    return new SimulatedKubernetes(
            SimulatedStates.loadCommittedManifests("smallest"),
            YamlNodes.parse("{changes: {" + volumes + "}}"))
        .status()
        .volumes()
        .write();
  }
}
