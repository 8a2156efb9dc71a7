package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProvisionRendererTest {
  /**
   * The API server limits annotations to 256 KiB, and {@code kubectl apply} copies each object into
   * an annotation, so a large desired state must be split across ConfigMaps.
   */
  @Test
  void splitsLargeStateToFitAnnotationLimit() {
    String topics = IntStream.range(0, 3_000)
        .mapToObj(i -> "some.company.topic.with-a-long-name.%s: {config: {retention.ms: 604800000, "
                .formatted(i)
            + "cleanup.policy: [compact, delete]}}")
        .collect(Collectors.joining(", "));
    Cluster cluster = Clusters.minimalCluster("spec: {topics: {" + topics + "}}");
    List<RenderedObject> objects = Renderer.render(cluster, List.of(), new Findings());
    List<String> states = new ArrayList<>();
    for (RenderedObject object : objects) {
      int size = JsonWriter.write(object.tree()).getBytes(StandardCharsets.UTF_8).length;
      assertTrue(size < 256 * 1024, () -> object.fileName() + ": " + size);
      if (Trees.valueAt(object.tree(), "data") != null
          && Trees.valueAt(object.tree(), "data", "cluster.state") instanceof String state) {
        states.add(state);
      }
    }
    String checksums = states.get(0).substring(states.get(0).indexOf("\npart "));
    assertTrue(checksums.contains(" " + states.size() + "\n"), checksums);
    assertTrue(states.stream().allMatch(state -> state.endsWith(checksums)));
    assertEquals(
        sortedLines(ProvisionState.renderDesiredState(cluster)),
        sortedLines(String.join("", states)));
    Object volume = Trees.valueAt(
        renderDeployment("{" + topics + "}"), "spec", "template", "spec", "volumes", 0);
    assertEquals(states.size(), Trees.listAt(volume, "projected", "sources").size());
  }

  @Test
  void keepsProvisionerAfterLastUserIsRemovedFromCompleteList() {
    Cluster cluster = Clusters.minimalCluster(
        "spec: {tls: {secret: tls}, authentication: mutual-tls, provisioner:"
            + " {undeclaredUsers: revoke, exemptUsers: ['CN=old app,O=shop', 'CN=tool-*', '*']}}");
    StateFile state = StateFile.parse(ProvisionState.renderDesiredState(cluster));

    assertTrue(cluster.needsProvisioner() && state.revokesUndeclaredUsers());
    assertTrue(state.has(StateLine.Kind.LOGIN, "mutual-tls"));
    assertEquals(
        List.of("CN=old app,O=shop", "CN=tool-1", "*"),
        Stream.of("CN=old app,O=shop", "CN=old", "CN=tool-1", "CN=tool", "*")
            .filter(state::isExempt)
            .toList());
  }

  @Test
  void addsProvisionerToResumeRetentionAfterRestore() {
    assertFalse(Clusters.minimalCluster("spec: {provisioner: {undeclaredUsers: revoke}}")
        .needsProvisioner());
    assertTrue(Clusters.minimalCluster(
            "spec: {backup: {repository: 's3:https://s3.example.com/kafka', secret: storage}}")
        .needsProvisioner());
  }

  /**
   * A changed pod template makes the Deployment rerun the provisioner, even after a Git revert. A
   * Job with a content-hashed name would not run again after a revert, because it would already
   * exist.
   */
  @Test
  void topicChangeUpdatesProvisionerPodTemplate() {
    Object week = renderDeployment("{orders: {config: {retention.ms: 604800000}}}");
    Object forever = renderDeployment("{orders: {config: {retention.ms: -1}}}");
    assertEquals(Trees.valueAt(week, "metadata"), Trees.valueAt(forever, "metadata"));
    assertNotEquals(
        Trees.valueAt(week, "spec", "template"), Trees.valueAt(forever, "spec", "template"));
  }

  /** A ResourceQuota on {@code limits.cpu} rejects a pod if any container has no CPU limit. */
  @Test
  void everyContainerHasACpuLimitIfKafkaHasOne() {
    Cluster cluster = Clusters.minimalCluster("""
        spec:
          nodePools: {kafka: {resources: {limits: {cpu: "1"}}}}
          topics: {orders: {}}
          metrics: {}
        """);
    List<Object> limited = new ArrayList<>();
    for (RenderedObject object : Renderer.render(cluster, List.of(), new Findings())) {
      if (object.fileName().matches(".*-(statefulset|deployment)\\.yaml")) {
        Map<?, ?> pod = (Map<?, ?>) Trees.valueAt(object.tree(), "spec", "template", "spec");
        Stream.of("initContainers", "containers")
            .filter(pod::containsKey)
            .flatMap(kind -> Trees.listAt(pod, kind).stream())
            .filter(container -> Trees.valueAt(container, "resources", "limits", "cpu") != null)
            .forEach(container -> limited.add(Trees.valueAt(container, "name")));
      }
    }
    assertEquals(List.of("format", "kafka", "exporter", "provision"), limited);
  }

  /** A ResourceQuota can require the requests and limits of both CPU and memory. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "metrics: {}",
        "tls: {secret: tls}, authentication: scram-sha-512, users: {shop: {writes: [orders]}}",
        "backup: {repository: 's3:s3.example.com/a', secret: a}"
      })
  void everyContainerSatisfiesAQuotaIfAllPoolsHaveACpuLimit(String feature) {
    Cluster cluster = Clusters.withDedicatedControllers(3, """
        spec: {topics: {orders: {}}, %s, nodePools: {
          controllers: {resources: {limits: {cpu: 1}}}, brokers: {resources: {limits: {cpu: 2}}}}}
        """.formatted(feature));
    List<Object> containers = Renderer.render(cluster, List.of(), new Findings()).stream()
        .flatMap(object -> containersIn(object.tree()))
        .toList();
    assertTrue(containers.size() > 4);
    for (Object container : containers) {
      for (String kind : List.of("requests", "limits")) {
        Map<?, ?> amounts = (Map<?, ?>) Trees.valueAt(container, "resources", kind);
        assertTrue(amounts.keySet().containsAll(List.of("cpu", "memory")), container::toString);
      }
    }
  }

  private static Stream<Object> containersIn(Object tree) {
    if (tree instanceof Map<?, ?> map) {
      return map.containsKey("image")
          ? Stream.of(tree)
          : containersIn(new ArrayList<>(map.values()));
    }
    return tree instanceof List<?> list
        ? list.stream().flatMap(ProvisionRendererTest::containersIn)
        : Stream.empty();
  }

  /** Alpine's resolver may give up on a name with fewer dots than {@code ndots}. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "topics: {orders: {}}",
        "tls: {secret: tls}, authentication: scram-sha-512, users: {shop: {writes: [orders]}}",
        "tls: {secret: tls}, authentication: mutual-tls, users: {shop: {writes: [orders]}}"
      })
  void provisionerResolvesFullNamesWithoutSearchDomains(String feature) {
    Cluster cluster = Clusters.minimalCluster("spec: {" + feature + "}");
    assertEquals(
        List.of(List.of(Map.of("name", "ndots", "value", "2"))),
        Renderer.render(cluster, List.of(), new Findings()).stream()
            .filter(object -> object.fileName().equals("kafka-provision-deployment.yaml"))
            .map(object ->
                Trees.valueAt(object.tree(), "spec", "template", "spec", "dnsConfig", "options"))
            .toList());
  }

  private static Object renderDeployment(String topics) {
    Cluster cluster = Clusters.minimalCluster("spec: {topics: " + topics + "}");
    return Renderer.render(cluster, List.of(), new Findings()).stream()
        .filter(object -> object.fileName().equals("kafka-provision-deployment.yaml"))
        .findFirst()
        .orElseThrow()
        .tree();
  }

  private static List<String> sortedLines(String state) {
    return StateFile.parse(state).lines().stream().map(StateLine::text).sorted().toList();
  }
}
