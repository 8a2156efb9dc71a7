package io.github.kafkak3s.lint;

import static io.github.kafkak3s.lint.HandWrittenCluster.HIDDEN;
import static io.github.kafkak3s.lint.HandWrittenCluster.TERM;
import static io.github.kafkak3s.lint.HandWrittenCluster.pick;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Breaks or hides one premise at a time in random sound clusters. The summary must then name that
 * premise and its line, and a sound cluster must survive without any assumption.
 */
class BrokenPremisesTest {
  private static final long[] HAND_WRITTEN_SEEDS = new Random(1).longs(10).toArray();
  private static final long[] GENERATED_SEEDS = new Random(2).longs(4).toArray();
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  private static final String SURVIVES = " survives the loss of any ";
  private static final String NODES = "the settings of every Kafka node are known";
  private static final String VOTERS = "the address of each voter leads to its own controller";
  private static final String BROKERS = "the brokers reach each other";
  private static final String TOPICS = "the manifests state how each topic is replicated";
  private static final String COMMITS = "offset commits wait for the in-sync replicas";
  private static final String LASTING = "each pod keeps its disk";
  private static final String INDEPENDENT = "the disks fail independently";
  private static final String FAILOVER = "a failover ends before a default producer gives up";

  private static final String REFUTED = "may not survive a failure, because .* requires that ";
  private static final String UNKNOWN = "lint cannot tell .* requires that ";
  private static final String ASSUMED = SURVIVES + ".* This assumes that ";
  private static final String SHARED_NODE =
      "may not survive the loss of a node, because .* can run on the same node";

  /**
   * An edit of a hand-written cluster.
   *
   * @param expected a regular expression for a part of the summary
   */
  private record Edit(String name, String expected, Consumer<HandWrittenCluster> change) {}

  /** An edit of the manifests that kafka.yaml compiles to. */
  private record Replacement(String regex, String replacement, String expected) {}

  private static final List<Edit> EDITS = List.of(
      new Edit("voters: headless Service", REFUTED + VOTERS, each -> each.setVoters(id -> "bus")),
      new Edit(
          "voters: one Service in several spellings",
          REFUTED + VOTERS,
          each -> each.setVoters(id -> id == 0 ? "BUS.events" : "bus.events.svc.cluster.local")),
      new Edit("voters: Services that select all pods", REFUTED + VOTERS, each -> {
        LongStream.range(0, 5).forEach(id -> each.addService("quorum-" + id, "app: bus"));
        each.setVoters(id -> "quorum-" + id);
      }),
      new Edit(
          "voters: one entry is the Service",
          REFUTED + VOTERS,
          each -> each.setVoters(id -> id == 2 ? "bus" : "bus-" + id + ".bus")),
      new Edit(
          "voters: one entry is another pod",
          REFUTED + VOTERS,
          each -> each.setVoters(id -> "bus-" + (id == 2 ? 1 : id) + ".bus")),
      new Edit(
          "voters: one entry is localhost",
          REFUTED + VOTERS,
          each -> each.setVoters(id -> id == 0 ? "localhost" : "bus-" + id + ".bus")),
      new Edit(
          "voters: one IP address", REFUTED + VOTERS, each -> each.setVoters(id -> "10.0.0.7")),
      new Edit(
          "voters: external names",
          ASSUMED + VOTERS,
          each -> each.setVoters(id -> "quorum" + id + ".example.com")),
      new Edit("brokers: headless Service", REFUTED + BROKERS, each -> each.advertise("NAME")),
      new Edit("brokers: localhost", REFUTED + BROKERS, each -> each.advertise("127.0.0.1")),
      new Edit(
          "brokers: external names",
          ASSUMED + BROKERS,
          each -> each.advertise("$(POD).example.com")),
      new Edit("brokers: hidden host", ASSUMED + BROKERS, each -> each.advertise(HIDDEN)),
      setting("controller.quorum.voters", HIDDEN, UNKNOWN + VOTERS),
      new Edit("hidden name", UNKNOWN + NODES, each -> each.addScriptLine(HIDDEN, "1")),
      new Edit(
          "hidden end of a name",
          UNKNOWN + NODES,
          each -> each.addScriptLine("broker." + HIDDEN, "3600000")),
      setting("node.id", HIDDEN, UNKNOWN + NODES),
      setting("min.insync.replicas", HIDDEN, UNKNOWN + TOPICS),
      setting("offsets.topic.replication.factor", HIDDEN, UNKNOWN + TOPICS),
      setting("unclean.leader.election.enable", HIDDEN, UNKNOWN + TOPICS),
      commitAcks("1", REFUTED),
      commitAcks("0", REFUTED),
      commitAcks(HIDDEN, UNKNOWN),
      setting("broker.session.timeout.ms", "3600000", REFUTED + FAILOVER),
      setting("controller.quorum.fetch.timeout.ms", "300000", REFUTED + FAILOVER),
      setting("controller.quorum.election.timeout.ms", "60000", REFUTED + FAILOVER),
      setting("broker.session.timeout.ms", HIDDEN, UNKNOWN + FAILOVER),
      setting("log.dirs", "/var/tmp/log", REFUTED + LASTING),
      setting("log.dirs", HIDDEN, UNKNOWN + LASTING),
      setting("metadata.log.dir", "/tmp/metadata", REFUTED + LASTING),
      setting("metadata.log.dir", HIDDEN, UNKNOWN + LASTING),
      volume("emptyDir: {}", REFUTED + LASTING),
      volume("hostPath: {path: /tmp/NAME}", REFUTED + LASTING),
      volume("hostPath: {path: /srv/NAME}", ASSUMED + LASTING),
      volume("nfs: {server: nas, path: /NAME}", ASSUMED + INDEPENDENT),
      volume("persistentVolumeClaim: {claimName: NAME}", ASSUMED + INDEPENDENT),
      new Edit("class: NFS", ASSUMED + INDEPENDENT, each -> each.setStorageClass("nfs-client")),
      storageClass("provisioner: smb.csi.k8s.io"),
      storageClass("provisioner: driver.longhorn.io, parameters: {numberOfReplicas: '1'}"),
      new Edit("anti-affinity: none", SHARED_NODE, each -> each.setAntiAffinity("")),
      new Edit(
          "anti-affinity: preferred",
          SHARED_NODE,
          each -> each.setAntiAffinity(
              "preferredDuringSchedulingIgnoredDuringExecution: [{weight: 9, podAffinityTerm: %s}]"
                  .formatted(TERM))));

  private static final List<Replacement> REPLACEMENTS = List.of(
      new Replacement("(\\d@)[\\w-]+\\.", "$1", REFUTED + VOTERS),
      new Replacement("(\\d@[\\w-]+)-\\d\\.", "$1-0.", REFUTED + VOTERS),
      new Replacement("(\\d@[\\w-]+)\\.[^:]+", "$1.example.com", ASSUMED + VOTERS),
      new Replacement("(REPLICATION\\w*://)[\\w-]+-\\d\\.", "$1", REFUTED + BROKERS),
      new Replacement(
          "(REPLICATION\\w*://[\\w-]+-\\d)\\.[^:]+", "$1.lan.example", ASSUMED + BROKERS),
      new Replacement("log.dirs=/var/lib/kafka/data", "log.dirs=/var/tmp", REFUTED + LASTING));

  /** Fields of {@code spec}. A field of a node pool starts with a comma. */
  private static final Map<String, String> FIELDS = new TreeMap<>(Map.of(
      "config: {broker.session.timeout.ms: 1h}", REFUTED + FAILOVER,
      "config: {broker.session.timeout.ms: 119000}", REFUTED + FAILOVER,
      "config: {controller.quorum.fetch.timeout.ms: 5m}", REFUTED + FAILOVER,
      "config: {controller.quorum.election.timeout.ms: 60s}", REFUTED + FAILOVER,
      ", class: nfs-client}", ASSUMED + INDEPENDENT,
      ", class: rook-cephfs}", ASSUMED + INDEPENDENT,
      "}, spread: preferred", SHARED_NODE,
      "}, spread: none", SHARED_NODE));

  @TempDir
  Path directory;

  private static Edit setting(String property, String value, String expected) {
    return new Edit(property + "=" + value, expected, each -> each.set(property, value));
  }

  private static Edit commitAcks(String value, String verdict) {
    return new Edit("commit acks: " + value, verdict + COMMITS, each -> {
      each.setRelease("3.9.2");
      each.set("offsets.commit.required.acks", value);
    });
  }

  private static Edit volume(String source, String expected) {
    return new Edit(source, expected, each -> each.setVolume(source));
  }

  private static Edit storageClass(String fields) {
    return new Edit("default class: " + fields, ASSUMED + INDEPENDENT, each -> {
      each.setStorageClass("");
      each.addObject(
          "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: site, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}, %s}"
              .formatted(fields));
    });
  }

  @TestFactory
  List<DynamicTest> handWrittenClusterSurvivesOnlyWithAllPremises() {
    List<DynamicTest> tests = new ArrayList<>();
    for (long seed : HAND_WRITTEN_SEEDS) {
      tests.add(dynamicTest(seed + ": sound", () -> assertSurvives(handWritten(seed, each -> {}))));
      for (Edit edit : EDITS) {
        tests.add(dynamicTest(
            seed + ": " + edit.name(),
            () -> assertNamesPremise(edit.expected(), handWritten(seed, edit.change()))));
      }
    }
    return tests;
  }

  @TestFactory
  List<DynamicTest> generatedClusterSurvivesOnlyWithAllPremises() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (long seed : GENERATED_SEEDS) {
      Map<String, String> sound = generated(seed, "");
      tests.add(dynamicTest(seed + ": sound", () -> assertSurvives(sound)));
      FIELDS.forEach((field, expected) -> tests.add(dynamicTest(
          seed + ": " + field, () -> assertNamesPremise(expected, generated(seed, field)))));
      for (Replacement edit : REPLACEMENTS) {
        tests.add(dynamicTest(seed + ": " + edit.regex(), () -> {
          Map<String, String> edited = new TreeMap<>(sound);
          edited.replaceAll((file, text) -> text.contains("process.roles")
              ? text.replaceAll(edit.regex(), edit.replacement())
              : text);
          assertNotEquals(sound, edited);
          assertNamesPremise(edit.expected(), edited);
        }));
      }
    }
    return tests;
  }

  private static Map<String, String> handWritten(long seed, Consumer<HandWrittenCluster> change) {
    HandWrittenCluster cluster = new HandWrittenCluster(seed);
    change.accept(cluster);
    return Map.of("cluster.yaml", cluster.manifests());
  }

  private Map<String, String> generated(long seed, String field) throws IOException {
    Random random = new Random(seed);
    boolean isOfSpec = field.isEmpty() || field.startsWith("config");
    String pools = pick(
        random,
        "bus: {replicas: 3, POOL}",
        "bus: {replicas: 5, POOL}",
        "quorum: {roles: [controller], replicas: 3, firstNodeId: 0, POOL}, data: {roles: [broker], replicas: 4, firstNodeId: 10, POOL}");
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: bus}
        spec:
          version: %s
          agent: %s
          nodePools: {%s}
          %s
        """.formatted(
            pick(random, "3.9.2", "4.1.0", "4.3.1"),
            random.nextBoolean(),
            pools.replace("POOL", "storage: {size: 50Gi" + (isOfSpec ? "}" : field)),
            isOfSpec ? field : ""));
    Findings findings = new Findings();
    return KafkaCompiler.compile(directory, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()))
        .bundles()
        .get(0)
        .files();
  }

  private static void assertSurvives(Map<String, String> files) {
    String summary = summaryAfterRules(inputOf(files));

    assertTrue(summary.contains(SURVIVES + "one node: "), summary);
    assertFalse(summary.contains("assumes"), summary);
  }

  private static void assertNamesPremise(String expected, Map<String, String> files) {
    LintInput input = inputOf(files);
    String pattern = ".*" + expected + ".*";

    // An error that stops the cluster may take the place of the premise.
    String summary = summaryAfterRules(input);
    assertTrue(
        !summary.contains(SURVIVES) || summary.matches(pattern),
        () -> "survives without its premise: " + summary);

    String withoutRules = ProofText.lines(Proof.of(input.bundle()).get(0)).get(0);
    assertTrue(withoutRules.matches(pattern), withoutRules);
    assertTrue(withoutRules.matches(".*\\.yaml:[1-9][0-9]*\\).*"), withoutRules);
  }

  private static LintInput inputOf(Map<String, String> files) {
    Findings findings = new Findings();
    ManifestSet set = ManifestSet.of(new Bundle("bus", new TreeMap<>(files)), "", findings);
    return new LintInput(ManifestModel.of(set, LintContext.NONE, CATALOGUES), findings.sorted());
  }

  private static String summaryAfterRules(LintInput input) {
    LintRun run = new LintRun(RegisteredRule.all(), LocalDate.EPOCH, Baseline.empty(), false);
    Bundles.lint(run, input, LintSettings.DEFAULT);
    return ProofText.lines(run.finish(LintSettings.DEFAULT).proofs().get(0)).get(0);
  }
}
