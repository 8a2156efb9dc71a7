package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.importer.ImportResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an import proposes no smaller disk, even quorum or open cluster without saying so. */
class ImportRisksTest {
  private static final String STATEFUL_SET = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus, namespace: data}
      spec:
        replicas: %s
        selector: {matchLabels: {app: bus}}
        volumeClaimTemplates:
          - {metadata: {name: logs}, spec: {resources: {requests: {storage: 1Gi}}}}
          - {metadata: {name: disk}, spec: {resources: {requests: {storage: 40Gi}}}}
        template:
          metadata: {labels: {app: bus}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                volumeMounts: [{name: disk, mountPath: %s}]
                env:
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}
                  - %s
      """;
  private static final String DATA = "/var/lib/kafka/data";
  private static final String ZOOKEEPER = "{name: KAFKA_ZOOKEEPER_CONNECT, value: \"zk:2181\"}";
  private static final String KRAFT = "{name: KAFKA_PROCESS_ROLES, value: \"broker,controller\"}";

  @TempDir
  Path root;

  private ImportResult importOf(String manifests) throws IOException {
    return new ImportedTree(root).write("old.yaml", manifests).run();
  }

  private static void assertStated(boolean expected, String text, ImportResult result) {
    String summary = ImportedTree.summaryOf(result);
    String comments = result.kafkaYaml().replaceAll("\n *# ", " ");
    assertEquals(expected, summary.contains(text), summary);
    assertEquals(expected, comments.contains(text), comments);
  }

  @ParameterizedTest
  @CsvSource({
    "/var/lib/kafka, KAFKA_LOG_DIRS, /var/lib/kafka/data/log",
    "/data, KAFKA_LOG_DIRS, /tmp/log",
    "/var/lib/kafka/data, KAFKA_METADATA_LOG_DIR, /var/lib/kafka/data/metadata"
  })
  void keepsSizeOfClaimThatCannotBeReused(String mount, String variable, String directory)
      throws IOException {
    String setting = " ".repeat(12) + "- {name: %s, value: %s}".formatted(variable, directory);

    ImportResult result = importOf(STATEFUL_SET.formatted(1, mount, KRAFT) + setting);

    assertTrue(result.kafkaYaml().contains("size: 40Gi"), result.kafkaYaml());
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "6, 3", "7, 4"})
  void givesZooKeeperClusterThreeControllers(int brokers, int others) throws IOException {
    ImportResult result = importOf(STATEFUL_SET.formatted(brokers, DATA, ZOOKEEPER));

    String pools = ImportedTree.field(result, "nodePools");
    assertTrue(pools.contains("replicas: " + others + ", roles: [broker]"), pools);
    assertStated(true, "controllers was 0 and is now 3", result);
    assertStated(false, "KK2106", result);
  }

  @ParameterizedTest
  @CsvSource({"3, false", "4, true", "5, false", "6, true"})
  void statesEvenQuorumThatItKeeps(int nodes, boolean isEven) throws IOException {
    ImportResult result = importOf(STATEFUL_SET.formatted(nodes, DATA, KRAFT));

    assertStated(isEven, "The quorum has " + nodes + " controllers", result);
  }

  @Test
  void statesThatClusterStaysOpen() throws IOException {
    String text = "clients have full access without authentication";

    assertStated(true, text, importOf(STATEFUL_SET.formatted(1, DATA, KRAFT)));
    assertStated(
        false, text, importOf(ImportedTree.cluster(ImportedTree.SCRAM, ImportedTree.SIMPLE)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      no provisioner | by-hand | apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {storageClassName: by-hand}
      no provisioner | disks | apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: kubernetes.io/no-provisioner
      ebs.csi.aws.com of the class disks is not part of K3s | disks | apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: ebs.csi.aws.com
      fast is not part of K3s | fast | apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {storageClassName: by-hand}
      gp3 is not part of K3s | gp3 | apiVersion: v1, kind: Namespace, metadata: {name: a}
      managed-csi is not part of K3s | managed-csi | apiVersion: v1, kind: Namespace, metadata: {name: a}
      '' | kept | apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: kept}, provisioner: rancher.io/local-path
      '' | local-path | apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {storageClassName: local-path}
      """)
  void statesThatClassCannotCreateVolumes(String reason, String storageClass, String object)
      throws IOException {
    String workload = STATEFUL_SET
        .formatted(3, DATA, KRAFT)
        .replace("spec: {resources", "spec: {storageClassName: " + storageClass + ", resources");
    String strimzi = """
        {apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: bus}, spec: {kafka: {version: 4.1.0}, zookeeper: null}}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: all, labels: {strimzi.io/cluster: bus}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 40Gi, class: %s}}
        """.formatted(storageClass);

    for (String cluster : List.of(workload, strimzi)) {
      String written = importOf(
              "apiVersion: v1\nkind: List\nitems: [{" + object + "}]\n---\n" + cluster)
          .kafkaYaml();
      assertTrue(written.contains("size: 40Gi"), written);
      assertEquals(!reason.isEmpty(), written.contains("Pending"), written);
      assertTrue(written.replaceAll("\n *# ", " ").contains(reason), written);
    }
  }
}
