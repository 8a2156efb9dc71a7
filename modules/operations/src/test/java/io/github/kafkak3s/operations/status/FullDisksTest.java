package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
      "space.rejecting=1 space.free=1000M space.neededBytes=150M space.deletingBytes=0 ";

  private static final String DEBUG =
      "space.topicBytes.debug=500M space.frees.debug.96M=384M space.frees.debug.192M=256M ";
  private static final String TOPIC =
      "Topic: %1$s\\tTopicId: x\\tPartitionCount: 1\\tReplicationFactor: 3\\tConfigs: %2$s\\n"
          + "\\tTopic: %1$s\\tPartition: 0\\tLeader: 0\\tReplicas: 0,1,2\\tIsr: 0,1,2\\n";

  private static String segments(String topic) {
    return ("space.topicBytes.%1$s=1500M space.frees.%1$s.512M=896M space.frees.%1$s.768M=640M"
            + " space.frees.%1$s.1024M=384M ")
        .formatted(topic);
  }

  @Test
  void advisesLargestLimitThatFreesEnough() throws Exception {
    assertContainsAll(
        help(FULL + segments(DECLARED), Map.of(DECLARED, "")),
        "the oldest records of orders.placed, beyond 1 GiB in each partition",
        "frees up to 384.0 MiB",
        "topics.orders.placed.config.\"retention.bytes\" to 1073741825",
        "-Dkafka-k3s.accept=KK9517",
        "spec.rejectWritesOnFullDisks");
  }

  @Test
  void limitMustFreeEnoughOnEveryBroker() throws Exception {
    String other = FULL + segments(DECLARED).replace("=384M", "=128M");
    assertContainsAll(
        firstProblem(FULL + segments(DECLARED), other, Map.of(DECLARED, "")).help(),
        "to 805306369");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      has no old segments | ''                                 | space.topicBytes.big=600M
      is compacted        | cleanup.policy=compact             | space.topicBytes.big=700M space.frees.big.64M=636M
      also has keys       | cleanup.policy=compact,delete      | space.topicBytes.big=700M space.frees.big.64M=636M
      is kept forever     | retention.ms=-1,retention.bytes=-1 | space.topicBytes.big=700M space.frees.big.64M=636M
      is kept for longer  | retention.ms=2592000000            | space.topicBytes.big=700M space.frees.big.64M=636M
      """)
  void trimsDebugTopicAndSparesLargerTopic(String name, String config, String big)
      throws Exception {
    String help = help(FULL + DEBUG + big, Map.of("debug", "", "big", config));

    assertEquals(List.of("the oldest records of debug"), deletions(help), name);
    assertContainsAll(help, "- big has", "- debug has 500.0 MiB", "frees up to 256.0 MiB");
    assertFalse(help.contains("last resort"), help);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      big would lose most records  | ''                                 | 840M   | 768M  | debug
      both topics are compacted    | cleanup.policy=compact             | 840M   | 768M  | debug
      both topics are kept forever | retention.ms=-1,retention.bytes=-1 | 840M   | 768M  | debug
      big would lose only a tenth  | ''                                 | 20000M | 2000M | big
      both would lose equal shares | ''                                 | 1000M  | 512M  | debug
      """)
  void deletesSmallestShareAmongTopicsWithEqualRetention(
      String name, String config, String size, String freed, String trimmed) throws Exception {
    String big = "space.topicBytes.big=%s space.frees.big.8M=%s".formatted(size, freed);

    String help = help(FULL + DEBUG + big, Map.of("debug", config, "big", config));

    assertEquals(List.of("the oldest records of " + trimmed), deletions(help), name);
  }

  @Test
  void sparesLargestTopicIfItCannotHelpEveryDisk() throws Exception {
    String help = firstProblem(
            FULL + DEBUG, FULL + DEBUG + segments("big"), Map.of("debug", "", "big", ""))
        .help();

    assertEquals(List.of("the oldest records of debug"), deletions(help));
  }

  @Test
  void trimsSeveralTopicsBeforeItEmptiesAny() throws Exception {
    String report = FULL
        + "space.topicBytes.a=300M space.frees.a.128M=128M space.topicBytes.b=200M space.frees.b.64M=128M";

    assertEquals(
        List.of("the oldest records of a", "the oldest records of b"),
        deletions(help(report, Map.of("a", "", "b", ""))));
  }

  @Test
  void emptiesSmallestTopicThatIsEnough() throws Exception {
    String report = FULL + "space.topicBytes.a=900M space.topicBytes.b=200M space.topicBytes.c=1M";

    assertEquals(
        List.of("all records of b"), deletions(help(report, Map.of("a", "", "b", "", "c", ""))));
  }

  @Test
  void waitsAfterOwnerHasChosenListedAlternative() throws Exception {
    String report = FULL + DEBUG + segments("big");

    assertContainsAll(
        help(report, Map.of("debug", "", "big", "")),
        "A retention.bytes of 201326593 would free enough");
    assertEquals(
        List.of(),
        deletions(help(report, Map.of("debug", "retention.bytes=201326593", "big", ""))));
  }

  @ParameterizedTest
  @CsvSource({"retention.ms=-1, true", "'retention.ms=-1,retention.bytes=2000000000', false"})
  void inheritedSizeLimitDoesNotMakeRecordsExpendable(String config, boolean isLastResort)
      throws Exception {
    String help = help(FULL + segments("events"), Map.of("events", config));

    assertEquals(isLastResort, help.contains("last resort"), help);
  }

  @Test
  void doesNotCompactTopicWithEmptyPolicy() throws Exception {
    String help = help(FULL + segments("audit"), Map.of("audit", "cleanup.policy="));

    assertContainsAll(
        help, "last resort", "cleanup.policy=delete,retention.ms=-1,", "'cleanup.policy=[],");
    assertFalse(help.contains("compact"), help);
  }

  @ParameterizedTest
  @CsvSource({"1, first look for btrfs or ZFS snapshots", "0, to keep all records"})
  void startsWithAdviceThatDeletesNoRecords(int snapshots, String start) throws Exception {
    String help = help(FULL + DEBUG + "space.snapshots=" + snapshots, Map.of("debug", ""));

    assertTrue(help.startsWith(start), help);
  }

  @Test
  void namesNearlyFullDiskBesideFullDisk() throws Exception {
    String messages = statusMessages(toBytes("{state: full, usage: {kafka-0: '%s', kafka-1: '%s'}}"
        .formatted(FULL, "space.rejecting=1 space.free=5000M " + DEBUG)));

    assertContainsAll(
        messages,
        "the disk of kafka-0",
        "the disk of kafka-1",
        "is nearly full too",
        "without kafka-0");
    assertFalse(messages.contains("running again"), messages);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      another broker is down       | kafka-2 | space.free=9000M            | true
      only the full broker is down | kafka-0 | space.free=9000M            | false
      a second disk is full        | kafka-2 | space.neededBytes=1M        | false
      a second disk is nearly full | kafka-2 | space.topicBytes.debug=500M | false
      """)
  void advisesStartingStoppedBrokerIfThatCanResumeWrites(
      String name, String stopped, String secondDisk, boolean isAdvised) throws Exception {
    String messages = statusMessages(toBytes("""
        state: full
        at: [%s]
        kafka: {state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
        usage: {kafka-0: '%s', kafka-1: 'space.rejecting=1 %s'}
        """.formatted(stopped, FULL + DEBUG, secondDisk)));

    assertContainsAll(messages, "Kafka rejects writes");
    assertEquals(
        isAdvised ? List.of("kafka-2") : List.of(),
        matches("try to get (.*) running again", messages),
        name);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      retention.ms=60001                                     | 0 | true
      retention.bytes=0                                      | 0 | true
      retention.bytes=201326593                              | 0 | true
      cleanup.policy=compact,delete,retention.bytes=67108865 | 0 | true
      retention.bytes=201326593                              | 1 | false
      retention.bytes=201326594                              | 0 | false
      cleanup.policy=compact,retention.bytes=67108865        | 0 | false
      retention.ms=60000,retention.bytes=2147483647          | 0 | false
      retention.ms=-1,retention.bytes=1                      | 0 | false
      """)
  void reportsAdvisedLimitOnceWritesHaveResumed(String config, int rejecting, boolean isReported)
      throws Exception {
    String messages =
        statusMessages("{state: left, usage: {kafka-0: space.rejecting=%s}, partitions: \"%s\"}"
            .formatted(rejecting, TOPIC.formatted("debug", config)));

    assertEquals(isReported, messages.contains("debug still has the retention"), messages);
  }

  @ParameterizedTest
  @CsvSource({
    "compact, 1024M, 3000M, 1200M, true",
    "compact, 128M, 3000M, 1200M, false",
    "compact, 1024M, 100M, 1200M, false",
    "compact, 1024M, 3000M, 5000M, false",
    "delete, 1024M, 3000M, 1200M, false"
  })
  void reportsSegmentsThatCompactionCannotCopyWithinReserve(
      String policy, String segment, String size, String free, boolean isReported)
      throws Exception {
    String messages = compactionMessages(policy, segment, "prices-0: " + size, free, "10240M");

    assertEquals(isReported, messages.contains("Compacting topic prices"), messages);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      compact        | prices-0: 500M               | 120M | 1024M | true
      compact,delete | prices-0: 500M               | 120M | 1024M | true
      compact        | prices-0: 30M, prices-1: 30M | 120M | 1024M | true
      compact        | prices-0: 30M                | 120M | 1024M | false
      compact        | prices-0: 500M               | 400M | 1024M | false
      delete         | prices-0: 500M               | 120M | 1024M | false
      compact        | prices-0: 3000M              | 700M | 6000M | true
      compact        | prices-0: 3000M              | 900M | 8000M | false
      """)
  void reportsDiskThatIsTooSmallForCompactionEvenWithSmallSegments(
      String policy, String replicas, String free, String total, boolean isReported)
      throws Exception {
    String messages = compactionMessages(policy, "2M", replicas, free, total);

    assertEquals(isReported, messages.contains("Compacting topic prices"), messages);
    assertEquals(isReported, messages.contains("a disk of at least 8Gi"), messages);
    assertFalse(messages.contains("lower the topic's segment.bytes"), messages);
  }

  private static String compactionMessages(
      String policy, String segment, String replicas, String free, String total) throws Exception {
    return statusMessages(toBytes("""
        state: compaction
        inspect:
          quorum: {leader: 0, voters: [0, 1, 2]}
          topics: [{name: prices, partitions: [], config: {cleanup.policy: '%s', segment.bytes: '%s'}}]
          logDirs: [{broker: 1, disks: [{replicas: {%s}, usableBytes: %s, totalBytes: %s}]}]
        """.formatted(policy, segment, replicas, free, total)));
  }

  @ParameterizedTest
  @CsvSource({
    "20, \"retention.ms\" to 60001",
    "7300, \"retention.ms\" to 7260001",
    "-86400, \"retention.bytes\" to 0 "
  })
  void emptiesPartitionWithOneSegment(long idleSeconds, String edit) throws Exception {
    String report =
        FULL + "space.topicBytes.orders.placed=401M space.idleSeconds.orders.placed=" + idleSeconds;
    assertContainsAll(
        help(report, Map.of(DECLARED, "")),
        "all records of orders.placed",
        edit,
        "last resort",
        "Undo the edit");
  }

  @Test
  void printsCommandForUndeclaredTopic() throws Exception {
    String help = help(FULL + segments("clicks"), Map.of("clicks", ""));
    assertContainsAll(help, "--entity-name clicks --add-config retention.bytes=1073741825");
    assertFalse(help.contains("generate"), help);
  }

  @Test
  void changesPolicyOfCompactedTopicWithoutActivatingItsTimeLimit() throws Exception {
    assertContainsAll(
        help(FULL + segments("prices"), Map.of("prices", "cleanup.policy=compact")),
        "retention does not apply to topic prices",
        "the latest value of each key",
        "'cleanup.policy=[compact,delete],retention.ms=-1,retention.bytes=1073741825'",
        "last resort",
        "--add-config cleanup.policy=compact,retention.ms=604800000,");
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
        "--entity-name a --add-config retention.ms=60001",
        "--entity-name a.b --add-config retention.bytes=16777217");
  }

  @ParameterizedTest
  @CsvSource({
    "retention.bytes=1073741824, ''",
    "retention.bytes=1073741825, ''",
    "retention.ms=60001, ''",
    "'', space.deletingBytes=150M"
  })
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

  private static List<String> deletions(String help) {
    return matches("permanently delete ([a-z ]+)", help);
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .toList();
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
