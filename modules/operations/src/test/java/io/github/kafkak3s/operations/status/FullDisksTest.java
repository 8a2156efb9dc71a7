package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the advice for full disks. In the reports, {@code 5M} stands for 5 MiB. */
class FullDisksTest {
  private static final String DECLARED = "orders.placed";
  private static final String FULL =
      "space.rejecting=1 space.free=1000M space.neededBytes=150M space.advisedBytes=550M"
          + " space.deletingBytes=0 ";

  private static final String TOPIC =
      "Topic: %1$s\\tTopicId: x\\tPartitionCount: 1\\tReplicationFactor: 3\\tConfigs: %2$s\\n"
          + "\\tTopic: %1$s\\tPartition: 0\\tLeader: 0\\tReplicas: 0,1,2\\tIsr: 0,1,2\\n";

  private static String segments(String topic) {
    return ("space.topicBytes.%1$s=2000M space.frees.%1$s.512M=1408M space.frees.%1$s.1024M=896M"
            + " space.frees.%1$s.1536M=384M ")
        .formatted(topic);
  }

  @Test
  void advisesLargestLimitThatLeavesHeadroom() throws Exception {
    assertContainsAll(
        help(FULL + segments(DECLARED), Map.of(DECLARED, "")),
        "the oldest records of orders.placed, beyond 1 GiB in each partition",
        "frees up to 896.0 MiB",
        "topics.orders.placed.config.\"retention.bytes\" to 1024Mi",
        "-Dkafka-k3s.accept=KK9517");
  }

  @Test
  void limitMustFreeEnoughOnEveryBroker() throws Exception {
    String other = FULL + segments(DECLARED).replace("=896M", "=128M");
    assertContainsAll(
        firstProblem(FULL + segments(DECLARED), other, Map.of(DECLARED, "")).help(), "to 512Mi");
  }

  @Test
  void settlesForLessHeadroomBeforeItEmptiesTopic() throws Exception {
    String report = FULL + "space.topicBytes.a=400M space.frees.a.128M=256M";
    assertContainsAll(help(report, Map.of("a", "")), "retention.bytes=134217728");
  }

  @ParameterizedTest
  @CsvSource({
    "20, \"retention.ms\" to 1min",
    "7300, \"retention.ms\" to 121min",
    "-86400, \"retention.bytes\" to 0Mi"
  })
  void emptiesPartitionWithOneSegment(long idleSeconds, String edit) throws Exception {
    String report =
        FULL + "space.topicBytes.orders.placed=401M space.idleSeconds.orders.placed=" + idleSeconds;
    assertContainsAll(
        help(report, Map.of(DECLARED, "")),
        "all records of orders.placed",
        edit,
        "Raise the limit again");
  }

  @Test
  void printsCommandForUndeclaredTopic() throws Exception {
    String help = help(FULL + segments("clicks"), Map.of("clicks", ""));
    assertContainsAll(help, "--entity-name clicks --add-config retention.bytes=1073741824");
    assertFalse(help.contains("generate"), help);
  }

  @Test
  void changesPolicyOfCompactedTopicWithoutActivatingItsTimeLimit() throws Exception {
    assertContainsAll(
        help(FULL + segments("prices"), Map.of("prices", "cleanup.policy=compact")),
        "retention does not apply to topic prices",
        "the latest value of each key",
        "'cleanup.policy=[compact,delete],retention.ms=-1,retention.bytes=1073741824'");
  }

  @ParameterizedTest
  @CsvSource({
    "__consumer_offsets, cleanup.policy=compact, log cleaner",
    "archive, remote.storage.enable=true, local.retention.bytes"
  })
  void neverCutsInternalOrTieredTopic(String topic, String config, String advice) throws Exception {
    String help =
        help(FULL + segments(topic) + "space.topicBytes.a=1M", Map.of(topic, config, "a", ""));
    assertContainsAll(help, advice, "would not free enough");
    assertFalse(help.contains("permanently delete"), help);
  }

  @Test
  void cutsSecondTopicIfFirstIsNotEnough() throws Exception {
    String report =
        FULL + "space.topicBytes.a=100M space.topicBytes.a.b=90M space.frees.a.b.16M=64M";
    assertContainsAll(
        help(report, Map.of("a", "", "a.b", "")),
        "--entity-name a --add-config retention.ms=60000",
        "--entity-name a.b --add-config retention.bytes=16777216");
  }

  @ParameterizedTest
  @CsvSource({"retention.bytes=1073741824, ''", "'', space.deletingBytes=150M"})
  void deletesNothingMoreWhileKafkaIsAboutToFreeEnough(String config, String entry)
      throws Exception {
    String help = help(FULL + segments("clicks") + entry, Map.of("clicks", config));
    assertContainsAll(help, "wait, because");
    assertFalse(help.contains("permanently delete"), help);
  }

  @Test
  void advisesNoDeletionUntilEveryBrokerHasCountedItsDeletedSegments() throws Exception {
    String report = FULL + segments(DECLARED);
    String early = report.replace("space.deletingBytes=0 ", "");
    String help = firstProblem(early, report, Map.of(DECLARED, "")).help();
    assertContainsAll(help, "again in a minute");
    assertFalse(help.contains("permanently delete"), help);
  }

  @ParameterizedTest
  @CsvSource({
    "6, '', it is unknown whether clients can write",
    "50, '', clients can write",
    "6, space.rejecting=0, clients can write",
    "6, space.rejecting=1, clients cannot write"
  })
  void claimsThatWritesWorkOnFullDiskOnlyIfBrokerReportsIt(
      int freeGib, String report, String verdict) throws Exception {
    String state = """
        state: full
        usage: {kafka-0: '%s'}
        inspect:
          quorum: {leader: 0, voters: [0, 1, 2]}
          logDirs: [{broker: 1, disks: [{totalBytes: %s, usableBytes: %s, replicas: {}}]}]
        """.formatted(report, 100L << 30, (long) freeGib << 30);
    assertContainsAll(statusMessages(state), ": " + verdict);
  }

  @Test
  void refusedClientsComeBeforeUnknownStateOfSpaceGuard() throws Exception {
    assertContainsAll(statusMessages("""
        state: full
        log: |
          [2026-12-20 18:44:10,441] INFO Rejected connection from /10.42.1.5, address already has the configured maximum of 1000 connections.
        inspect:
          quorum: {leader: 0, voters: [0, 1, 2]}
          logDirs: [{broker: 1, disks: [{totalBytes: 1000, usableBytes: 60, replicas: {}}]}]
        """), ": some clients cannot connect", "disk is almost full");
  }

  @ParameterizedTest
  @CsvSource({
    "'a-0: 5M', false",
    "'a-0: 20M, b-0: 20M', false",
    "'a-0: 40M, b-0: 40M', true",
    "'a-0: 800M', true",
    "'', true"
  })
  void suggestsLowerRetentionUnlessOtherFilesFillDisk(String replicas, boolean isSuggested)
      throws Exception {
    String messages = statusMessages(toBytes("""
        state: full
        inspect:
          quorum: {leader: 0, voters: [0, 1, 2]}
          logDirs: [{broker: 1, disks: [{totalBytes: 1000M, usableBytes: 100M, replicas: {%s}}]}]
        """.formatted(replicas)));
    assertEquals(isSuggested, messages.contains("lower the retention"), messages);
    assertEquals(!isSuggested, messages.contains("outside Kafka's log directory"), messages);
  }

  @Test
  void namesStartingBrokerThatCannotApplyRetentionYet() throws Exception {
    String messages = statusMessages(toBytes(
        """
        state: full
        at: [kafka-2]
        kafka: {state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
        usage: {kafka-0: '%1$s', kafka-1: '%1$s', kafka-2: '%2$s'}
        """.formatted(FULL + segments(DECLARED), FULL.replace("space.deletingBytes=0 ", ""))));
    assertContainsAll(messages, "once Kafka has started in kafka-2");
    assertFalse(messages.contains("permanently delete"), messages);
  }

  private static String statusMessages(String state) throws Exception {
    return new SimulatedKubernetes(
            SimulatedStates.loadCommittedManifests("topics"), YamlNodes.parse(state))
        .statusMessages();
  }

  private static String help(String report, Map<String, String> configs) throws Exception {
    return firstProblem(report, report, configs).help();
  }

  private static Problem firstProblem(String first, String others, Map<String, String> configs)
      throws Exception {
    String topics = configs.entrySet().stream()
        .map(topic -> TOPIC.formatted(topic.getKey(), topic.getValue()))
        .collect(Collectors.joining());
    String state =
        "{usage: {kafka-0: '%1$s', kafka-1: '%2$s', kafka-2: '%2$s'}, partitions: \"%3$s\"}"
            .formatted(toBytes(first), toBytes(others), topics);
    List<Problem> problems = new SimulatedKubernetes(
            SimulatedStates.loadCommittedManifests("topics"), YamlNodes.parse(state))
        .problems();
    assertEquals(
        "Kafka rejects writes, because its disks are almost full",
        problems.get(0).cause());
    return problems.get(0);
  }

  private static String toBytes(String report) {
    return Pattern.compile("([0-9]+)M")
        .matcher(report)
        .replaceAll(size -> Long.toString(Long.parseLong(size.group(1)) << 20));
  }
}
