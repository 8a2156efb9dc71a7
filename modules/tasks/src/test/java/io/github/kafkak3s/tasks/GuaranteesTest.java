package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.Bundles;
import io.github.kafkak3s.lint.LintInput;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a violated guarantee is reported at its line in kafka.yaml. */
class GuaranteesTest {
  private static final String TWO_ZONES = """
      nodePools:
        east: {replicas: 2, roles: [broker], firstNodeId: 10, zone: east, storage: {size: 50Gi}}
        west: {replicas: 2, roles: [broker], firstNodeId: 20, zone: west, storage: {size: 50Gi}}
        a: {replicas: 2, roles: [controller], firstNodeId: 0, zone: east, storage: {size: 5Gi}}
        b: {replicas: 2, roles: [controller], firstNodeId: 2, zone: west, storage: {size: 5Gi}}
        c: {replicas: 1, roles: [controller], firstNodeId: 4, zone: north, storage: {size: 5Gi}}
      """;

  private static final String THREE_NODES =
      "nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}\n";

  @TempDir
  private Path directory;

  private List<String> guaranteeFindings(String pools, String guarantees) throws IOException {
    return findingsOf("KK3508", pools, guarantees);
  }

  private List<String> findingsOf(String rule, String pools, String guarantees) throws IOException {
    Path yaml = directory.resolve("kafka.yaml");
    Files.writeString(yaml, """
            apiVersion: kafka-k3s/v1
            kind: KafkaCluster
            metadata: {name: kafka}
            spec:
              version: 4.3.1
            """ + pools.indent(2) + "  guarantees:\n" + guarantees.indent(4));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, yaml, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    Bundle bundle = compilation.bundles().get(0);
    KafkaFile file = compilation.files().get(bundle.directory());
    LintRun run =
        new LintRun(RegisteredRule.all(), LocalDate.of(2026, 11, 24), Baseline.empty(), false);
    ManifestSet set = ManifestSet.of(bundle, "deploy/kafka", findings);
    Bundles.lint(
        run,
        new LintInput(
            ManifestModel.of(set, LintContexts.of(file), new OptionCatalogues()), List.of()),
        LintSettings.DEFAULT,
        LintContexts.createOriginMapping(compilation, bundle, "deploy"));
    return run.finish(LintSettings.DEFAULT).findings().stream()
        .filter(finding -> finding.rule().id().equals(rule))
        .map(finding -> finding + " | " + finding.consequence() + " | " + finding.help())
        .toList();
  }

  @Test
  void reportsSmallestFailureAndFix() throws IOException {
    assertEquals(
        List.of(
            "kafka.yaml:9:29: error KK3508 guarantee-broken: guarantees.writes.nodeFailures promises to tolerate 2 node failures,"
                + " but writes stop when 2 nodes that run kafka-0 and kafka-1 fail"
                + " | the quorum has no majority, so Kafka cannot elect leaders or create topics"
                + " | run 5 controllers, each on its own node",
            "kafka.yaml:11:32: error KK3508 guarantee-broken: guarantees.durability.nodeFailures promises to tolerate 3 node failures, but acknowledged records can be lost when 2 nodes that run kafka-0 and kafka-1 fail (default topics) | for default topics, min.insync.replicas is 2. While other replicas are behind, as in every rolling update, an acknowledged record is on only 2 disks | run at least 6 brokers, and raise the replication factor of default topics to 6 and its min.insync.replicas to 4"),
        guaranteeFindings("""
            bootstrap: false
            nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}""", """
            writes:  {nodeFailures: 2}
            control: {nodeFailures: 1}
            durability: {nodeFailures: 3}"""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      topics: {a: {replicationFactor: 1}}                           | topic "a"           | set replicationFactor to 3
      topics: {a: {config: {min.insync.replicas: 1}}}               | topic "a"           | min.insync.replicas to 2
      topics: {a: {config: {unclean.leader.election.enable: TRUE}}} | topic "a"           | unclean.leader.election.enable to false
      config: {min.insync.replicas: 1}                              | default topics      | under spec.config, set min.insync.replicas to 2
      config: {default.replication.factor: 2}                       | default topics      | default.replication.factor to 3
      config: {transaction.state.log.min.isr: 1}                    | __transaction_state | transaction.state.log.min.isr to 2
      config: {share.coordinator.state.topic.min.isr: 1}            | __share_group_state | share.coordinator.state.topic.min.isr to 2
      """)
  void durabilityCountsOnlyReplicasThatMustAcknowledge(String edit, String topics, String help)
      throws IOException {
    List<String> findings = guaranteeFindings(THREE_NODES + edit, "durability: {nodeFailures: 1}");

    assertEquals(1, findings.size(), findings::toString);
    assertTrue(findings.get(0).contains("(" + topics + ")"), findings::toString);
    assertTrue(findings.get(0).contains(help), findings::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      spread: preferred | ''                                     | writes: {nodeFailures: 1}     | set spread: required
      spread: none      | ''                                     | durability: {nodeFailures: 1} | set spread: required
      spread: preferred | bootstrap: false                       | reads: {nodeFailures: 1}      | set spread: required
      spread: required  | ''                                     | writes: {zoneFailures: 1}     | Set the zone of each pool
      zone: east        | ''                                     | control: {zoneFailures: 1}    | at least 3 zones
      spread: required  | config: {broker.session.timeout.ms: 1h} | writes: {nodeFailures: 1}    | 60 minutes with broker.session.timeout.ms=3600000
      """)
  void falseGuaranteeIsAnErrorWithoutTarget(
      String poolField, String field, String guarantee, String expected) throws IOException {
    List<String> findings = guaranteeFindings(
        THREE_NODES.replace("replicas: 3", "replicas: 3, " + poolField) + field, guarantee);

    assertEquals(1, findings.size(), findings::toString);
    assertTrue(findings.get(0).contains("error KK3508"), findings::toString);
    assertTrue(findings.get(0).contains(expected), findings::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      replicas: 3 | roles: [broker], replicas: 1, spread: preferred, storage: {size: 10Gi} | control: {nodeFailures: 1}
      replicas: 5 | roles: [broker], replicas: 1, spread: preferred, storage: {size: 10Gi} | reads: {nodeFailures: 1}
      """)
  void guaranteeHoldsIfNoPlacementBreaksIt(String first, String second, String guarantee)
      throws IOException {
    String pools =
        "nodePools: {kafka: {%s, firstNodeId: 0, storage: {size: 10Gi}}, more: {firstNodeId: 10, %s}}"
            .formatted(first, second);

    assertEquals(List.of(), guaranteeFindings(pools, guarantee));
  }

  @Test
  void declaredVolumesKeepPodsApartWithoutAntiAffinity() throws IOException {
    String pools = """
        nodePools:
          kafka: {replicas: 3, firstNodeId: 0, spread: preferred, storage: {size: 10Gi, path: /srv/kafka, nodes: [k1, k2, k3]}}
          more: {roles: [broker], replicas: 1, firstNodeId: 10, storage: {size: 10Gi}}
        """;

    String findings = guaranteeFindings(pools, "control: {nodeFailures: 1}").toString();

    assertFalse(findings.contains("error KK3508"), findings);
  }

  @Test
  void helpRaisesMinimumUntilRecordsSurviveTwoNodes() throws IOException {
    String cluster = "bootstrap: false\nnodePools: {kafka: {replicas: 5, storage: {size: 10Gi}}}\n";
    String guarantees = "durability: {nodeFailures: 2}\nwrites: {nodeFailures: 2}";

    String finding = guaranteeFindings(cluster, guarantees).get(0);

    String edit = finding.replaceFirst(".*under spec.config, set (.*?)\\. Writes.*", "$1");
    String config = edit.replace(" and ", ", ").replace(" to ", ": ");
    assertTrue(config.contains("min.insync.replicas: 3"), finding);
    assertEquals(List.of(), guaranteeFindings(cluster + "config: {" + config + "}", guarantees));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicationFactor: 1",
        "config: {min.insync.replicas: 1}",
        "config: {unclean.leader.election.enable: true}",
        "config: {flush.messages: 1000}"
      })
  void exemptionCoversOnlyItsOwnTopic(String weakness) throws IOException {
    String guarantees = "writes: {nodeFailures: 1}\ndurability: {nodeFailures: 1, powerCut: true}";
    String cache =
        THREE_NODES + "topics:\n  cache: {exemptFromGuarantees: rebuilt, " + weakness + "}\n";

    for (String rule : List.of("KK3508", "KK3503", "KK3504", "KK3014")) {
      assertEquals(List.of(), findingsOf(rule, cache, guarantees));
    }
    String others =
        guaranteeFindings(cache + "  orders: {" + weakness + "}", guarantees).toString();
    assertTrue(others.contains("(topic \"orders\")") && !others.contains("cache"), others);
  }

  @Test
  void singleNodeNamesEachLineToRemove() throws IOException {
    List<String> findings = guaranteeFindings(
        "nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}",
        "writes: {nodeFailures: 1}\ndurability: {nodeFailures: 1}");

    assertEquals(2, findings.size());
    assertTrue(findings.get(0).contains("Remove guarantees.writes in line 8"), findings::toString);
    assertTrue(
        findings.get(1).contains("Remove guarantees.durability in line 9"), findings::toString);
  }

  @Test
  void powerCutGuaranteeNamesTopicThatDoesNotSync() throws IOException {
    String pool = "nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}";
    String guarantee = "durability: {powerCut: true}";
    String unsynced = pool + "\ntopics: {clicks: {config: {flush.messages: 1000}}}";

    assertEquals(List.of(), guaranteeFindings(pool, guarantee));
    assertEquals(List.of(), guaranteeFindings(unsynced, "durability: {powerCut: false}"));
    assertEquals(
        List.of(
            "kafka.yaml:9:28: error KK3508 guarantee-broken: guarantees.durability.powerCut is true, but a power cut of all nodes loses the acknowledged records of about the last 30 seconds (topic \"clicks\") | Kafka acknowledges records before they are on disk | set flush.messages: 1"),
        guaranteeFindings(unsynced, guarantee));
  }

  /**
   * Settings that the compiler derives must be consistent with the explicit replication settings
   * for default topics.
   */
  @Test
  void fiveReplicasSurviveTwoNodeFailures() throws IOException {
    assertEquals(List.of(), guaranteeFindings("""
            config:
              default.replication.factor: 5
              min.insync.replicas: 3
              transaction.state.log.replication.factor: 5
              share.coordinator.state.topic.replication.factor: 5
            nodePools: {kafka: {replicas: 5, storage: {size: 10Gi}}}""", """
            writes: {nodeFailures: 2}
            durability: {nodeFailures: 2}
            control: {nodeFailures: 2}"""));
  }

  @Test
  void reportsNothingWhenAllGuaranteesHold() throws IOException {
    assertEquals(List.of(), guaranteeFindings("""
            nodePools:
              a: {replicas: 1, firstNodeId: 0, zone: a, storage: {size: 10Gi}}
              b: {replicas: 1, firstNodeId: 10, zone: b, storage: {size: 10Gi}}
              c: {replicas: 1, firstNodeId: 20, zone: c, storage: {size: 10Gi}}""", """
            writes: {nodeFailures: 1, zoneFailures: 1}
            reads: {nodeFailures: 1, zoneFailures: 1}
            durability: {nodeFailures: 1, zoneFailures: 1}
            control: {nodeFailures: 1, zoneFailures: 1}"""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      default.replication.factor: 4 | writes: {zoneFailures: 1} | 4
      num.partitions: 1             | writes: {zoneFailures: 1} | 4
      default.replication.factor: 2 | reads: {nodeFailures: 2}  | 3
      num.partitions: 1             | writes: {nodeFailures: 2} | 4
      """)
  void settingsInHelpMeetGuaranteeOnExistingBrokers(String config, String guarantee, int replicas)
      throws IOException {
    String help =
        guaranteeFindings(TWO_ZONES + "config: {" + config + "}", guarantee).get(0);
    Map<String, String> settings = new TreeMap<>();
    Pattern.compile("([a-z.]+)(?::| to) (\\d)")
        .matcher(config + help.substring(help.indexOf(" set ")))
        .results()
        .forEach(each -> settings.put(each.group(1), each.group(2)));
    String followed = settings.toString().replace("=", ": ").indent(2);
    assertEquals(Integer.toString(replicas), settings.get("default.replication.factor"), help);
    assertEquals(List.of(), guaranteeFindings(TWO_ZONES + "config:\n" + followed, guarantee));
  }

  @Test
  void helpNamesSettingsOfTopicThatHasItsOwn() throws IOException {
    String cluster = TWO_ZONES + """
        config:
          default.replication.factor: 4
          min.insync.replicas: 2
          offsets.topic.replication.factor: 4
          transaction.state.log.replication.factor: 4
          share.coordinator.state.topic.replication.factor: 4
        """;
    String guarantee = "writes: {zoneFailures: 1}";

    String help = guaranteeFindings(cluster + "topics: {loans: {replicationFactor: 3}}", guarantee)
        .get(0);

    assertTrue(help.contains("for topic \"loans\", set replicationFactor to 4."), help);
    assertEquals(
        List.of(),
        guaranteeFindings(cluster + "topics: {loans: {replicationFactor: 4}}", guarantee));
  }

  @ParameterizedTest
  @CsvSource({"4, 2, 0", "4, 3, 1", "3, 2, 1"})
  void warnsOfTwoRacksOnlyIfLosingOneStopsWrites(int replicas, int minIsr, int warnings)
      throws IOException {
    String config = "config: {default.replication.factor: %s, min.insync.replicas: %s}"
        .formatted(replicas, minIsr);

    assertEquals(
        warnings,
        findingsOf("KK3510", TWO_ZONES + config, "control: {zoneFailures: 1}").size());
  }
}
