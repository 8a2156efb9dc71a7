package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the comparison of real replicas with the minimum ISR and the guarantees. */
class ReplicationRisksTest {
  private static final AvailabilityGuarantee RECORDS_SURVIVE_NODE =
      guarantee(Capability.DURABILITY, FailureDomain.NODE);

  private static AvailabilityGuarantee guarantee(Capability capability, FailureDomain domain) {
    return new AvailabilityGuarantee(capability, domain, 1, SourceLocation.ofFile("kafka.yaml"));
  }

  /** Returns the replication warnings for one topic with one partition, on brokers 0, 1 and 2. */
  private static String warnings(
      String topic,
      String replicas,
      String config,
      String zones,
      AvailabilityGuarantee... guarantees)
      throws Exception {
    String brokers = IntStream.range(0, zones.length())
        .mapToObj(id -> "{id: %s, rack: %s, fenced: false}".formatted(id, zones.charAt(id)))
        .collect(Collectors.joining(", "));
    String state = """
        inspect:
          quorum: {leader: 0, voters: [0, 1, 2]}
          brokers: [%s]
          topics: [{name: %s, minIsr: %s, config: {%s}, partitions: [{id: 0, leader: 0, replicas: [%s], isr: [%5$s]}]}]
        """.formatted(brokers, topic, config.replaceAll("\\D", ""), config, replicas);
    ManifestSet manifests =
        SimulatedStates.loadCommittedManifests("smallest").bundle().set();
    LintContext context = LintContext.NONE.withGuarantees(List.of(guarantees));
    CommittedManifests committed =
        new CommittedManifests(ManifestModel.of(manifests, context, new OptionCatalogues()));
    return new SimulatedKubernetes(committed, YamlNodes.parse(state))
        .problems().stream()
            .filter(problem -> problem.rule().startsWith("KK35"))
            .map(problem -> String.join("\n", problem.formatLines()))
            .collect(Collectors.joining("\n"));
  }

  private static void assertContains(String expected, String warnings) {
    assertTrue(warnings.contains(expected), warnings);
  }

  @Test
  void soundTopicMeetsEveryGuarantee() throws Exception {
    assertEquals(
        "",
        warnings(
            "t",
            "0, 1, 2",
            "min.insync.replicas: 2",
            "abc",
            RECORDS_SURVIVE_NODE,
            guarantee(Capability.WRITES, FailureDomain.ZONE),
            guarantee(Capability.DURABILITY, FailureDomain.ZONE)));
  }

  @Test
  void reportsInternalTopicWithoutSpareReplica() throws Exception {
    String warnings = warnings("__consumer_offsets", "0, 1", "min.insync.replicas: 2", "");

    assertContains("writes fail while a broker restarts", warnings);
    assertContains("kafka-reassign-partitions", warnings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "min.insync.replicas: 1",
        "min.insync.replicas: 2, unclean.leader.election.enable: true"
      })
  void reportsWeakSettingsOnlyIfRecordsAreGuaranteed(String config) throws Exception {
    assertContains(
        "break guarantees.durability.nodeFailures",
        warnings("t", "0, 1, 2", config, "", RECORDS_SURVIVE_NODE));
    assertEquals("", warnings("t", "0, 1, 2", config, ""));
  }

  @Test
  void reportsTwoReplicasInOneZoneIfAnotherZoneIsFreeOrZonesAreGuaranteed() throws Exception {
    String config = "min.insync.replicas: 2";
    String expected = "replicas that share a zone, so losing one zone stops writes";

    assertContains(expected, warnings("t", "0, 1, 2", config, "aabc"));
    assertEquals("", warnings("t", "0, 1, 2", config, "aab"));
    assertContains(
        expected,
        warnings("t", "0, 1, 2", config, "aab", guarantee(Capability.WRITES, FailureDomain.ZONE)));
  }
}
