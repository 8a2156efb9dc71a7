package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.ResolvedDisruptionBudget;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.bundle.CanonicalOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Property tests for the rendered objects of clusters with random roles, zones, disks, spread and
 * image.
 */
class RenderedClustersTest {
  private static final Predicate<Pool> ALL_POOLS = pool -> true;

  @Property(tries = 60, edgeCases = EdgeCasesMode.NONE)
  void selectorsMatchExactlyTheIntendedPods(@ForAll("clusters") Cluster cluster) {
    Map<String, Map<String, Object>> objects = render(cluster);
    Map<String, Map<String, String>> pods = podLabels(cluster, objects);
    assertEquals(
        podNamesOfPools(cluster, ALL_POOLS),
        podsMatchingSelector(pods, objects.get("orders-service.yaml"), "spec", "selector"));
    assertEquals(
        podNamesOfPools(cluster, pool -> pool.has(Role.BROKER)),
        podsMatchingSelector(
            pods, objects.get("orders-bootstrap-service.yaml"), "spec", "selector"));
    Map<String, Object> policy = objects.get("orders-networkpolicy.yaml");
    assertEquals(
        podNamesOfPools(cluster, ALL_POOLS),
        podsMatchingSelector(pods, policy, "spec", "podSelector", "matchLabels"));
    assertEquals(
        podNamesOfPools(cluster, ALL_POOLS),
        podsMatchingSelector(
            pods, policy, "spec", "ingress", 0, "from", 0, "podSelector", "matchLabels"));
    for (ResolvedDisruptionBudget budget : cluster.budgets()) {
      assertEquals(
          podNamesOfPools(cluster, pool -> budget.role().map(pool::has).orElse(true)),
          podsMatchingSelector(
              pods,
              objects.get(budget.name() + "-poddisruptionbudget.yaml"),
              "spec",
              "selector",
              "matchLabels"));
    }
    for (Pool pool : cluster.pools()) {
      assertEquals(
          podNamesOfPools(cluster, pool::equals),
          podsMatchingSelector(
              pods, statefulSet(objects, pool), "spec", "selector", "matchLabels"));
    }
  }

  @Property(tries = 60, edgeCases = EdgeCasesMode.NONE)
  void antiAffinityCoversEachRoleAcrossPools(@ForAll("clusters") Cluster cluster) {
    Map<String, Map<String, Object>> objects = render(cluster);
    Map<String, Map<String, String>> pods = podLabels(cluster, objects);
    for (Pool pool : cluster.pools()) {
      Object affinity = Trees.valueAt(
          statefulSet(objects, pool), "spec", "template", "spec", "affinity", "podAntiAffinity");
      Set<Set<String>> apart = new HashSet<>();
      List<?> terms = switch (pool.spec().value(PoolSpec.SPREAD)) {
        case REQUIRED -> Trees.listAt(affinity, "requiredDuringSchedulingIgnoredDuringExecution");
        case PREFERRED ->
          Trees.listAt(affinity, "preferredDuringSchedulingIgnoredDuringExecution").stream()
              .map(term -> Trees.valueAt(term, "podAffinityTerm"))
              .toList();
        case NONE -> List.of();
      };
      for (Object term : terms) {
        assertEquals("kubernetes.io/hostname", Trees.valueAt(term, "topologyKey"));
        apart.add(podsMatchingSelector(pods, term, "labelSelector", "matchLabels"));
      }
      Set<Set<String>> intended = new HashSet<>();
      if (pool.spec().value(PoolSpec.SPREAD) != PoolSpec.Spread.NONE) {
        pool.roles()
            .forEach(role -> intended.add(podNamesOfPools(cluster, other -> other.has(role))));
      }
      assertEquals(union(intended), union(apart));
      assertEquals(apart.size(), terms.size(), "two terms select the same pods");
      assertEquals(pool.spec().value(PoolSpec.SPREAD) == PoolSpec.Spread.NONE, affinity == null);
    }
  }

  private static Set<String> union(Set<Set<String>> sets) {
    return sets.stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  @Property(tries = 60, edgeCases = EdgeCasesMode.NONE)
  void selectorsUseOnlyGeneratedLabels(@ForAll("clusters") Cluster cluster) {
    for (Map<String, Object> object : render(cluster).values()) {
      collectSelectors(object)
          .forEach(selector -> assertTrue(
              selector.keySet().stream().allMatch(key -> key.startsWith("kafka-k3s/")),
              selector.toString()));
      assertTrue(
          Trees.stringMapAt(object, "metadata", "labels").get("team").equals("shop"),
          "the user's label");
      for (Object claim : Trees.listAt(object, "spec", "volumeClaimTemplates")) {
        assertEquals(Set.of("name"), ((Map<?, ?>) Trees.valueAt(claim, "metadata")).keySet());
      }
      assertFalse(
          Trees.stringMapAt(object, "spec", "template", "metadata", "labels").containsKey("team"));
    }
  }

  @Property(tries = 60, edgeCases = EdgeCasesMode.NONE)
  void probesAndServicesReferenceExistingPortNames(@ForAll("clusters") Cluster cluster) {
    Map<String, Map<String, Object>> objects = render(cluster);
    for (Pool pool : cluster.pools()) {
      Object container =
          Trees.valueAt(statefulSet(objects, pool), "spec", "template", "spec", "containers", 0);
      Map<String, Object> ports = new LinkedHashMap<>();
      for (Object port : Trees.listAt(container, "ports")) {
        String name = (String) Trees.valueAt(port, "name");
        assertTrue(name.length() <= 15, name);
        assertEquals("TCP", Trees.valueAt(port, "protocol"));
        assertEquals(null, ports.put(name, Trees.valueAt(port, "containerPort")), name);
      }
      Map<String, Object> opened = new LinkedHashMap<>();
      cluster
          .listenersOf(pool.roles())
          .forEach(listener -> opened.put(listener.portName(), listener.port()));
      opened.put(UsagePort.NAME, 9309);
      assertEquals(opened, ports);
      String probed = pool.has(Role.BROKER) ? "replication" : "controller";
      boolean waits = cluster.nodes().size() > 1;
      assertEquals(
          waits ? null : probed, Trees.valueAt(container, "readinessProbe", "tcpSocket", "port"));
      assertEquals(
          opened.get(probed).toString(),
          Trees.listAt(container, "startupProbe", "exec", "command").get(4));
      String liveness =
          Trees.listAt(container, "livenessProbe", "exec", "command").toString();
      assertTrue(liveness.contains("/127.0.0.1/" + opened.get(probed) + " "), liveness);
    }
    assertEquals(
        cluster.listeners().stream().map(Listener::portName).toList(),
        Trees.listAt(objects.get("orders-service.yaml"), "spec", "ports").stream()
            .map(port -> Trees.valueAt(port, "targetPort"))
            .toList());
  }

  @Property(tries = 60, edgeCases = EdgeCasesMode.NONE)
  void containersReferenceOnlyExistingVolumes(@ForAll("clusters") Cluster cluster) {
    Map<String, Map<String, Object>> objects = render(cluster);
    for (Pool pool : cluster.pools()) {
      Map<String, Object> set = statefulSet(objects, pool);
      Object pod = Trees.valueAt(set, "spec", "template", "spec");
      Set<Object> volumes = new HashSet<>(names(Trees.listAt(pod, "volumes")));
      for (Object claim : Trees.listAt(set, "spec", "volumeClaimTemplates")) {
        assertTrue(volumes.add(Trees.valueAt(claim, "metadata", "name")));
      }
      List<Object> containers = new ArrayList<>(Trees.listAt(pod, "initContainers"));
      containers.addAll(Trees.listAt(pod, "containers"));
      for (Object container : containers) {
        List<Object> paths = new ArrayList<>();
        for (Object mount : Trees.listAt(container, "volumeMounts")) {
          assertTrue(volumes.contains(Trees.valueAt(mount, "name")), mount.toString());
          paths.add(Trees.valueAt(mount, "mountPath"));
        }
        assertEquals(paths.size(), new HashSet<>(paths).size(), paths.toString());
        for (String directory : pool.nodes().get(0).options().get("log.dirs").split(",")) {
          assertTrue(paths.stream().anyMatch(path -> directory.startsWith(path + "/")), directory);
        }
      }
      Map<String, Object> map = objects.get(pool.objectName() + "-configmap.yaml");
      Object config = Trees.valueAt(pod, "volumes", 0);
      if (JarConfigMapRenderer.needsNodeJar(cluster, pool)) {
        assertEquals(
            Trees.valueAt(objects.get("orders-node.jar-configmap.yaml"), "metadata", "name"),
            Trees.valueAt(config, "projected", "sources", 1, "configMap", "name"));
        config = Trees.valueAt(config, "projected", "sources", 0);
      }
      assertEquals(
          Trees.valueAt(map, "metadata", "name"), Trees.valueAt(config, "configMap", "name"));
      String named = (String) Trees.valueAt(pod, "containers", 0, "args", 0);
      for (ClusterNode node : pool.nodes()) {
        String key = named.replace("$(POD_NAME)", node.podName()).replace("/etc/kafka-k3s/", "");
        String text = (String) Trees.valueAt(map, "data", key);
        assertTrue(text.contains("\nnode.id=" + node.id() + "\n"), text);
      }
    }
  }

  @Property(tries = 60, edgeCases = EdgeCasesMode.NONE)
  void eachObjectSerializesToUniqueFile(@ForAll("clusters") Cluster cluster) {
    Findings findings = new Findings();
    List<RenderedObject> objects = Renderer.render(cluster, List.of(), findings);
    assertEquals(List.of(), findings.sorted());
    Set<String> fileNames = new TreeSet<>();
    Set<String> identities = new TreeSet<>();
    for (RenderedObject object : objects) {
      assertTrue(fileNames.add(object.fileName()), object.fileName());
      assertTrue(object.fileName().matches("[a-z0-9.-]+\\.yaml"), object.fileName());
      String kind = (String) object.tree().get("kind");
      assertTrue(identities.add(kind + Trees.valueAt(object.tree(), "metadata", "name")));
      assertEquals(
          kind.equals("Namespace") ? null : "kafka",
          Trees.valueAt(object.tree(), "metadata", "namespace"));
      String text = YamlWriter.write(CanonicalOrder.sortKeys(object.tree()));
      assertEquals(text, YamlWriter.write(Trees.parseYaml(text)), "the YAML round-trips");
      assertQuantitiesAreStrings(object.tree());
    }
    assertEquals(cluster.includesNamespaceObject(), fileNames.contains("orders-namespace.yaml"));
  }

  @Property(tries = 60, edgeCases = EdgeCasesMode.NONE)
  void renderingIsDeterministic(@ForAll("clusters") Cluster cluster) {
    assertEquals(
        Renderer.render(cluster, List.of(), new Findings()),
        Renderer.render(cluster, List.of(), new Findings()));
  }

  private static void assertQuantitiesAreStrings(Object tree) {
    if (tree instanceof Map<?, ?> map) {
      map.forEach((key, value) -> {
        if (Set.of("cpu", "memory", "storage", "sizeLimit").contains(key)) {
          assertTrue(value instanceof String, key + ": " + value);
        }
        assertQuantitiesAreStrings(value);
      });
    } else if (tree instanceof Collection<?> items) {
      items.forEach(RenderedClustersTest::assertQuantitiesAreStrings);
    }
  }

  private static List<Map<String, String>> collectSelectors(Object tree) {
    List<Map<String, String>> found = new ArrayList<>();
    if (tree instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        boolean plain = entry.getKey().equals("selector")
            && Trees.valueAt(entry.getValue(), "matchLabels") == null;
        // Skip namespace selectors, because they use a built-in Kubernetes label instead of a
        // generated label.
        boolean ofPods = !entry.getKey().equals("namespaceSelector");
        if (plain) {
          found.add(Trees.stringMapAt(entry.getValue()));
        } else if (entry.getKey().equals("matchLabels")) {
          found.add(Trees.stringMapAt(entry.getValue()));
        } else if (ofPods) {
          found.addAll(collectSelectors(entry.getValue()));
        }
      }
    } else if (tree instanceof Collection<?> items) {
      items.forEach(item -> found.addAll(collectSelectors(item)));
    }
    return found;
  }

  private static Map<String, Map<String, Object>> render(Cluster cluster) {
    Map<String, Map<String, Object>> trees = new TreeMap<>();
    Renderer.render(cluster, List.of(), new Findings())
        .forEach(object -> trees.put(object.fileName(), object.tree()));
    return trees;
  }

  private static Map<String, Object> statefulSet(
      Map<String, Map<String, Object>> objects, Pool pool) {
    return objects.get(pool.objectName() + "-statefulset.yaml");
  }

  /**
   * Returns the labels of all StatefulSet pods, plus unrelated pods that selectors must not match.
   */
  private static Map<String, Map<String, String>> podLabels(
      Cluster cluster, Map<String, Map<String, Object>> objects) {
    Map<String, Map<String, String>> labels = new TreeMap<>();
    for (Pool pool : cluster.pools()) {
      Map<String, Object> set = statefulSet(objects, pool);
      int replicas = (Integer) Trees.valueAt(set, "spec", "replicas");
      for (int i = 0; i < replicas; i++) {
        labels.put(
            pool.objectName() + "-" + i,
            Trees.stringMapAt(set, "spec", "template", "metadata", "labels"));
      }
    }
    labels.put("a job of the cluster", Labels.commonLabels(cluster));
    labels.put("a node of another", Map.of("kafka-k3s/cluster", "x", "kafka-k3s/node", "true"));
    return labels;
  }

  private static Set<String> podNamesOfPools(Cluster cluster, Predicate<Pool> poolFilter) {
    return cluster.pools().stream()
        .filter(poolFilter)
        .flatMap(pool -> pool.nodes().stream().map(ClusterNode::podName))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> podsMatchingSelector(
      Map<String, Map<String, String>> pods, Object tree, Object... steps) {
    Map<String, String> selector = Trees.stringMapAt(tree, steps);
    assertFalse(selector.isEmpty(), "an empty selector selects everything");
    return pods.entrySet().stream()
        .filter(pod -> pod.getValue().entrySet().containsAll(selector.entrySet()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<Object> names(List<?> items) {
    return items.stream().map(item -> Trees.valueAt(item, "name")).toList();
  }

  /** Generates random clusters, discarding invalid combinations such as having no controller. */
  @Provide
  Arbitrary<Cluster> clusters() {
    Arbitrary<String> pool = Combinators.combine(
            Arbitraries.of("[broker]", "[controller]", "[controller, broker]"),
            Arbitraries.integers().between(1, 4),
            Arbitraries.of("required", "preferred", "none"),
            Arbitraries.integers().between(1, 3),
            Arbitraries.of("local-path", "longhorn"),
            Arbitraries.of("null", "a", "b"))
        .as((roles, replicas, spread, volumes, storageClass, zone) ->
            """
            {roles: %s, replicas: %s, spread: %s, zone: %s, podLabels: {tier: data}, \
            storage: {size: 20Gi, volumes: %s, class: %s}, firstNodeId: \
            """.formatted(roles, replicas, spread, zone, volumes, storageClass));
    return Combinators.combine(
            pool.list().ofMinSize(1).ofMaxSize(4),
            Arbitraries.of("apache/kafka", "confluentinc/cp-kafka"),
            Arbitraries.of(true, false),
            Arbitraries.of("4.0.0", "3.9.0"),
            Arbitraries.of("auto", "none", "1"))
        .as((each, image, flag, release, budget) -> {
          String tag =
              image.startsWith("apache") ? release : release.equals("4.0.0") ? "8.0.0" : "7.9.0";
          StringBuilder text = new StringBuilder("""
              metadata: {name: orders, labels: {team: shop}}
              spec:
                version: %s
                image: {repository: x.io/%s, tag: %s, pullPolicy: Always}
                namespace: {create: %s}
                networkPolicy: {clients: %s}
                podDisruptionBudget: %s
                nodePools:
                  kafka: null
              """.formatted(
                  release,
                  image,
                  tag,
                  flag,
                  flag ? "null" : "[{namespace: shop}, {namespace: billing}]",
                  budget));
          for (int i = 0; i < each.size(); i++) {
            String name = i == 0 ? "orders" : "p" + i;
            text.append("    " + name + ": " + each.get(i) + i * 100 + "}\n");
          }
          return Clusters.tryResolveMinimalCluster(text.toString());
        })
        .filter(Optional::isPresent)
        .map(Optional::get);
  }
}
