package io.github.kafkak3s.tasks.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the report directory names for multiple clusters. */
class RehearsalSequenceTest {
  private static RunnableCluster cluster(String directory, String golden) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden(golden);
    return new RunnableCluster(directory, bundle, bundle.clusters().get(0));
  }

  @Test
  void namesDirectoriesAfterClusters() throws Exception {
    assertEquals(
        List.of("kafka-kafka", "kafka-orders-brokers"),
        RehearsalSequence.uniqueDirectoryNames(
            List.of(cluster("k8s/one", "smallest"), cluster("k8s/two", "dedicated"))));
  }

  @Test
  void disambiguatesClustersWithSameName() throws Exception {
    assertEquals(
        List.of("deploy-test-kafka-kafka", "kafka-orders-brokers", "deploy-prod-kafka-kafka"),
        RehearsalSequence.uniqueDirectoryNames(List.of(
            cluster("deploy/test", "smallest"),
            cluster("deploy/test", "dedicated"),
            cluster("deploy/prod", "smallest"))));
    assertEquals(
        List.of("a-b-kafka-kafka", "a-b-kafka-kafka-2"),
        RehearsalSequence.uniqueDirectoryNames(
            List.of(cluster("a/b", "smallest"), cluster("a-b", "smallest"))));
  }
}
