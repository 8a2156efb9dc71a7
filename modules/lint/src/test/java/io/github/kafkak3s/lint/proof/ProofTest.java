package io.github.kafkak3s.lint.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests how the fault tolerance proof reads placement, update strategy, disruption budgets, racks
 * and topics from manifests, and how it handles unknown values.
 */
class ProofTest {
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();
  private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
  private static final String ZONE = "topology.kubernetes.io/zone";

  /** Builds the manifests of one or more Kafka StatefulSets. */
  private static final class ManifestBuilder {
    private final Map<String, String> texts = new TreeMap<>();
    private final List<String> voters = new ArrayList<>();
    private String podSpec = "";
    private String spec = "";
    private String options = "";

    /** Sets extra pod spec fields for subsequently added StatefulSets. */
    ManifestBuilder withPodSpec(String text) {
      podSpec = text.indent(6);
      return this;
    }

    /** Sets extra spec fields for subsequently added StatefulSets. */
    ManifestBuilder withStatefulSetSpec(String text) {
      spec = text.indent(2);
      return this;
    }

    ManifestBuilder withKafkaOptions(String text) {
      options = text;
      return this;
    }

    ManifestBuilder withAntiAffinity(String key) {
      return withPodSpec("""
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: %s, labelSelector: {matchLabels: {app: kafka}}}
          """.formatted(key));
    }

    ManifestBuilder addStatefulSet(String name, int replicas, int first, String roles) {
      for (int i = 0; i < replicas && roles.contains("controller"); i++) {
        voters.add((first + i) + "@" + name + "-" + i + ":9093");
      }
      String listeners = List.of(roles.split(",")).stream()
          .map(role -> role.equals("broker") ? "PLAINTEXT://:9092" : "CONTROLLER://:9093")
          .collect(Collectors.joining(","));
      texts.put(name + ".yaml", """
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: %s, namespace: kafka}
          spec:
            replicas: %s
          %s  template:
              metadata: {labels: {app: kafka, set: %s}}
              spec:
          %s      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                containers:
                - name: kafka
                  image: apache/kafka:4.1.0
                  command: [sh, -c, "export KAFKA_NODE_ID=$((%s + ${HOSTNAME##*-})); exec /etc/kafka/docker/run"]
                  volumeMounts: [{name: data, mountPath: /data}]
                  env:
                  - {name: KAFKA_PROCESS_ROLES, value: "%s"}
                  - {name: CLUSTER_ID, value: q3mBf0RzTkSVh7nXw2LdYA}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "@VOTERS@"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_LISTENERS, value: "%s"}
                  - {name: KAFKA_LOG_DIRS, value: /data/logs}
                  - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
                  - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
          %s""".formatted(
              name, replicas, spec, name, podSpec, first, roles, listeners, options.indent(8)));
      return this;
    }

    ManifestBuilder addDisruptionBudget(String name, String selector, String budgetField) {
      texts.put(name + ".yaml", """
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: %s, namespace: kafka}
          spec: {selector: {matchLabels: {%s}}, %s}
          """.formatted(name, selector, budgetField));
      return this;
    }

    /** Adds a Job that creates a topic with a script from a ConfigMap. */
    ManifestBuilder addTopicJob(String options) {
      texts.put("topics.yaml", """
          apiVersion: batch/v1
          kind: Job
          metadata: {name: topics, namespace: kafka}
          spec:
            template:
              spec:
                volumes: [{name: scripts, configMap: {name: scripts}}]
                containers:
                - name: topics
                  image: apache/kafka:4.1.0
                  command: [sh, /scripts/topics.sh]
                  volumeMounts: [{name: scripts, mountPath: /scripts}]
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: scripts, namespace: kafka}
          data:
            topics.sh: kafka-topics.sh --bootstrap-server k:9092 --create --topic orders %s
          """.formatted(options));
      return this;
    }

    /** Adds the provisioner's desired state, as generated from kafka.yaml, with one topic. */
    ManifestBuilder addDeclaredTopic(String options) {
      texts.put("provision.yaml", """
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: provision, namespace: kafka}
          data:
            cluster.state: |
              default min.insync.replicas=2
              topic orders %s
          """.formatted(options));
      return this;
    }

    ManifestBuilder withKustomization(String fields) {
      texts.put("kustomization.yaml", fields);
      return this;
    }

    Proof proof(LintContext context) {
      SortedMap<String, String> files = new TreeMap<>();
      texts.forEach(
          (name, text) -> files.put(name, text.replace("@VOTERS@", String.join(",", voters))));
      ManifestSet set = ManifestSet.of(new Bundle("b", files), "", new Findings());
      List<Proof> proofs = Proof.of(ManifestModel.of(set, context, CATALOGUES));
      assertEquals(1, proofs.size());
      return proofs.get(0);
    }

    Proof proof() {
      return proof(LintContext.NONE);
    }

    Proof proofOnHosts(int hosts) {
      return proof(LintContext.NONE.withNodes(LintContext.placeholderNodes(1, hosts - 1)));
    }

    Proof proofInZones(String... zones) {
      List<KubernetesNode> hosts = IntStream.range(0, zones.length)
          .mapToObj(i -> new KubernetesNode(
              "h" + i,
              false,
              Optional.of(zones[i]),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              true))
          .toList();
      return proof(LintContext.NONE.withNodes(hosts));
    }
  }

  private static ManifestBuilder manifests() {
    return new ManifestBuilder();
  }

  private static ManifestBuilder threeCombinedNodes() {
    return manifests().addStatefulSet("k", 3, 0, "broker,controller");
  }

  /**
   * Returns the number of tolerated failures of each type for one guarantee, separated by spaces. A
   * column is "no" if the guarantee is broken without any failure, and "?" if the result is
   * unknown.
   */
  private static String toleranceRow(Proof proof, Capability promise) {
    assertEquals(Optional.empty(), proof.unprovableReason());
    return java.util.Arrays.stream(FailureType.values())
        .map(
            failure -> Optional.ofNullable(proof.smallestFailures().get(promise).get(failure))
                .map(each -> each.size() == 0 ? "no" : Integer.toString(each.toleratedFailures()))
                .orElse("?"))
        .collect(Collectors.joining(" "));
  }

  @Test
  void usesReplicationFactorOfTopicsCreatedByScripts() {
    assertEquals(
        "1 ? ? 0 ?",
        toleranceRow(
            threeCombinedNodes().addTopicJob("--partitions 6").proof(), Capability.WRITES));
    assertEquals(
        "0 0 ? no no",
        toleranceRow(
            threeCombinedNodes().addTopicJob("--replication-factor 1").proof(), Capability.WRITES));
    assertEquals(
        "1 ? ? 0 ?",
        toleranceRow(
            threeCombinedNodes().addTopicJob("--replication-factor=9").proof(), Capability.WRITES),
        "Kafka cannot create this topic");
  }

  @Test
  void usesReplicationSettingsOfDeclaredTopics() {
    assertEquals(
        "1 ? ? 0 ?",
        toleranceRow(
            threeCombinedNodes().addDeclaredTopic("partitions=6").proof(), Capability.WRITES));
    assertEquals(
        "0 0 ? no no",
        toleranceRow(
            threeCombinedNodes().addDeclaredTopic("replicas=1").proof(), Capability.WRITES));
    assertEquals(
        "0 0 ? no no",
        toleranceRow(
            threeCombinedNodes()
                .addDeclaredTopic("partitions=6 min.insync.replicas=3")
                .proof(),
            Capability.WRITES),
        "uses the default replication factor");
  }

  @Test
  void podsWithoutAntiAffinityMayFailTogether() {
    assertEquals("1 ? ? 0 ?", toleranceRow(threeCombinedNodes().proof(), Capability.WRITES));
    assertEquals(
        "1 0 ? 0 no", toleranceRow(threeCombinedNodes().proofOnHosts(3), Capability.WRITES));
    assertEquals(
        "1 1 ? 0 0",
        toleranceRow(
            manifests()
                .withAntiAffinity(HOSTNAME_LABEL)
                .addStatefulSet("k", 3, 0, "broker,controller")
                .proof(),
            Capability.WRITES));
  }

  @Test
  void writesAndQuorumAreUnknownWhenControllersAreOutsideBundle() {
    ManifestBuilder half =
        manifests().addStatefulSet("b", 3, 100, "broker").addStatefulSet("c", 3, 0, "controller");
    half.texts.remove("c.yaml");
    for (String version : List.of("4.0.0", "4.1.0")) {
      half.texts.computeIfPresent(
          "b.yaml", (name, text) -> text.replaceAll("kafka:4[0-9.]+", "kafka:" + version));
      for (Capability promise : List.of(Capability.WRITES, Capability.CONTROL)) {
        assertTrue(toleranceRow(half.proof(), promise).startsWith("?"), version + " " + promise);
      }
    }
  }

  @Test
  void minIsrOfRunningClusterOverridesBundle() {
    assertTrue(
        toleranceRow(threeCombinedNodes().proof(LintContext.NONE.withMinIsr(3)), Capability.WRITES)
            .startsWith("0 "));
    assertTrue(toleranceRow(threeCombinedNodes().proof(), Capability.WRITES).startsWith("1 "));
  }

  @Test
  void nodeToleranceIsUnknownWithTooFewHosts() {
    ManifestBuilder apart =
        manifests().withAntiAffinity(HOSTNAME_LABEL).addStatefulSet("k", 3, 0, "broker,controller");
    assertEquals("1 1 ? 0 0", toleranceRow(apart.proofOnHosts(3), Capability.CONTROL));
    assertEquals("1 ? ? 0 ?", toleranceRow(apart.proofOnHosts(2), Capability.CONTROL));
  }

  @Test
  void hardSpreadConstraintsLimitPodsPerHost() {
    String constraint = """
        topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: %s, whenUnsatisfiable: %s, labelSelector: {matchLabels: {app: kafka}}}
        """;
    ManifestBuilder hard = manifests()
        .withPodSpec(constraint.formatted(HOSTNAME_LABEL, "DoNotSchedule"))
        .addStatefulSet("k", 3, 0, "broker,controller");
    assertEquals("1 1 ? 0 0", toleranceRow(hard.proofOnHosts(3), Capability.CONTROL));
    assertEquals("1 0 ? 0 no", toleranceRow(hard.proofOnHosts(2), Capability.CONTROL));
    ManifestBuilder soft = manifests()
        .withPodSpec(constraint.formatted(HOSTNAME_LABEL, "ScheduleAnyway"))
        .addStatefulSet("k", 3, 0, "broker,controller");
    assertEquals("1 0 ? 0 no", toleranceRow(soft.proofOnHosts(3), Capability.CONTROL));
    ManifestBuilder zones = manifests()
        .withPodSpec(constraint.formatted(ZONE, "DoNotSchedule"))
        .addStatefulSet("k", 3, 0, "broker,controller");
    assertEquals(
        "1 1 1 0 0",
        toleranceRow(zones.proofInZones("a", "b", "c"), Capability.CONTROL),
        "a host in each zone");
    assertEquals("1 0 0 0 no", toleranceRow(zones.proofInZones("a", "b"), Capability.CONTROL));
  }

  @Test
  void derivesZonesFromHostsAndNodeSelectors() {
    ManifestBuilder apart =
        manifests().withAntiAffinity(HOSTNAME_LABEL).addStatefulSet("k", 3, 0, "broker,controller");
    assertEquals("1 1 1 0 0", toleranceRow(apart.proofInZones("a", "b", "c"), Capability.CONTROL));
    assertEquals("1 1 0 0 0", toleranceRow(apart.proofInZones("a", "a", "b"), Capability.CONTROL));
    ManifestBuilder bound = manifests()
        .withPodSpec("nodeSelector: {topology.kubernetes.io/zone: a}")
        .addStatefulSet("a", 1, 0, "broker,controller")
        .withPodSpec("""
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - {key: topology.kubernetes.io/zone, operator: In, values: [b]}
            """)
        .addStatefulSet("b", 1, 10, "broker,controller")
        .withPodSpec("nodeSelector: {kubernetes.io/hostname: k3}")
        .addStatefulSet("c", 1, 20, "broker,controller");
    assertEquals("1 ? ? no ?", toleranceRow(bound.proof(), Capability.CONTROL));
  }

  @Test
  void updateRestartsOnePodOfEveryWorkloadAtOnce() {
    Proof twoSets = manifests()
        .addStatefulSet("a", 1, 0, "broker,controller")
        .addStatefulSet("b", 2, 10, "broker,controller")
        .proof();
    assertEquals("1 ? ? no ?", toleranceRow(twoSets, Capability.WRITES));
    assertTrue(
        twoSets
            .describeFailures()
            .contains(
                "writes, reads and leader election stop while an update restarts a-0 and b-0"),
        twoSets.describeFailures()::toString);
    assertEquals(
        "1 ? ? 1 ?",
        toleranceRow(
            manifests()
                .withStatefulSetSpec("updateStrategy: {type: OnDelete}")
                .addStatefulSet("k", 3, 0, "broker,controller")
                .proof(),
            Capability.WRITES));
    assertEquals(
        "1 ? ? no ?",
        toleranceRow(
            manifests()
                .withStatefulSetSpec("updateStrategy: {rollingUpdate: {maxUnavailable: 34%}}")
                .addStatefulSet("k", 3, 0, "broker,controller")
                .proof(),
            Capability.WRITES));
  }

  @Test
  void drainEvictsOnlyAsManyPodsAsBudgetsAllow() {
    assertEquals(
        "1 0 ? 0 0",
        toleranceRow(
            threeCombinedNodes()
                .addDisruptionBudget("one", "app: kafka", "maxUnavailable: 1")
                .proofOnHosts(3),
            Capability.WRITES));
    assertEquals(
        "1 0 ? 0 0",
        toleranceRow(
            threeCombinedNodes()
                .addDisruptionBudget("two", "app: kafka", "minAvailable: 60%")
                .proofOnHosts(3),
            Capability.WRITES));
    assertEquals(
        "1 0 ? 0 1",
        toleranceRow(
            threeCombinedNodes()
                .addDisruptionBudget("one", "app: kafka", "maxUnavailable: 2")
                .addDisruptionBudget("other", "set: k", "maxUnavailable: 2")
                .proofOnHosts(3),
            Capability.WRITES),
        "a pod selected by two budgets cannot be evicted");
    assertEquals(
        "a PodDisruptionBudget cannot be read",
        threeCombinedNodes()
            .addDisruptionBudget("odd", "app: kafka", "maxUnavailable: some")
            .proof()
            .unprovableReason()
            .orElseThrow());
  }

  @Test
  void readsContinueWithoutQuorumUntilLeaderMustMove() {
    Proof proof = manifests()
        .addStatefulSet("b", 3, 100, "broker")
        .addStatefulSet("c", 3, 0, "controller")
        .proof();
    assertEquals("1 ? ? 0 ?", toleranceRow(proof, Capability.CONTROL));
    MinimalFailure reads =
        proof.smallestFailure(Capability.READS, FailureType.POD).orElseThrow();
    assertEquals(3, reads.size());
  }

  @Test
  void usesControllerMinIsrSinceKafka41() {
    ManifestBuilder dedicated = manifests()
        .addStatefulSet("b", 3, 100, "broker")
        .withKafkaOptions("- {name: KAFKA_MIN_INSYNC_REPLICAS, value: \"3\"}")
        .addStatefulSet("c", 3, 0, "controller");
    MinimalFailure writes =
        dedicated.proof().smallestFailure(Capability.WRITES, FailureType.POD).orElseThrow();
    assertEquals(1, writes.size());
    assertEquals(new AffectedComponent("default topics", 3, 3, false), writes.cause());
  }

  @Test
  void writesFailWhenTopicCannotBeCreated() {
    Proof proof = manifests().addStatefulSet("k", 1, 0, "broker,controller").proof();
    assertEquals("no no no no no", toleranceRow(proof, Capability.WRITES).replace("?", "no"));
    assertEquals(
        "kafka/k (1 broker, 1 controller) cannot create default topics, because it has too few brokers for replication factor 3",
        ProofText.lines(proof).get(0));
  }

  @Test
  void omitsResultsWhenInputIsUnknown() {
    assertEquals(
        "several Kafka nodes have the node id 0",
        manifests()
            .addStatefulSet("a", 1, 0, "broker,controller")
            .addStatefulSet("b", 1, 0, "broker,controller")
            .proof()
            .unprovableReason()
            .orElseThrow());
    assertEquals(
        "it is unknown how a kustomization changes StatefulSet k",
        threeCombinedNodes()
            .withKustomization("resources: [k.yaml]\ntransformers: [x.yaml]\n")
            .proof()
            .unprovableReason()
            .orElseThrow());
    Proof dynamic = manifests()
        .withKafkaOptions("- {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: \"\"}")
        .addStatefulSet("k", 3, 0, "broker,controller")
        .proof();
    assertEquals("? ? ? ? ?", toleranceRow(dynamic, Capability.CONTROL));
  }

  @Test
  void completesProofForLargeClusters() {
    Proof large = manifests()
        .withAntiAffinity(HOSTNAME_LABEL)
        .addStatefulSet("c", 9, 0, "controller")
        .addStatefulSet("b", 50, 100, "broker")
        .proofOnHosts(60);
    assertEquals("4 4 ? 3 3", toleranceRow(large, Capability.CONTROL));
    assertEquals("1 1 ? 0 0", toleranceRow(large, Capability.WRITES));
    ManifestBuilder singly = manifests().withAntiAffinity(HOSTNAME_LABEL);
    for (int i = 0; i < 50; i++) {
      singly.addStatefulSet("b" + i, 1, 100 + i, "broker");
    }
    for (int i = 0; i < 9; i++) {
      singly.addStatefulSet("c" + i, 1, i, "controller");
    }
    assertEquals("1 1 ? no 0", toleranceRow(singly.proofOnHosts(60), Capability.WRITES));
  }
}
