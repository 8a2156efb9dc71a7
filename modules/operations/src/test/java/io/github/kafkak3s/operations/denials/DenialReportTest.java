package io.github.kafkak3s.operations.denials;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.compiler.spec.TestFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.ClientActivity;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DenialReportTest {

  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: shop}
      spec:
        version: 4.3.1
        nodePools: {shop: {replicas: 3, storage: {size: 10Gi}}}
        tls: {secret: shop-tls}
        authentication: scram-sha-512
        topics: {placed: {}, old: {state: absent}}
        users: {shop: {writes: [placed]}}
      include:
        - path: billing.yaml
          prefixes: [billing.]
          allow: {reads: [placed]}
      """;
  private static final String TEAM_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaTeam
      spec:
        users: {billing: {reads: [placed]}}
      """;

  @TempDir
  Path directory;

  private String testFile = "spec: {users: {shop: {groups: [probe]}}}";

  @BeforeEach
  void writeSources() throws IOException {
    Files.writeString(directory.resolve("kafka.yaml"), KAFKA_YAML);
    Files.writeString(directory.resolve("billing.yaml"), TEAM_YAML);
  }

  /** Parses the log line for a user, an operation, a resource type, a name and a request type. */
  private static DeniedRequest denied(String summary) {
    return DeniedRequest.parse(
            ("Principal = User:%s is Denied operation = %s from host = 127.0.0.1 on resource = %s:LITERAL:%s"
                    + " for request = %s with resourceRefCount = 1 based on rule DefaultDeny")
                .formatted((Object[]) summary.split(" ", -1)))
        .orElseThrow();
  }

  private String report(DeniedRequest... requests) {
    return report(new ClientActivity(Set.of(requests), Set.of(), Map.of()), false);
  }

  private String report(ClientActivity activity, boolean isPermissive) {
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(
            directory, directory.resolve("kafka.yaml"), findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    Bundle bundle = compilation.bundles().get(0);
    TestFile tests = TestFile.parse(
            "kafka-test.yaml", testFile, compilation.files().get(bundle.directory()), findings)
        .orElseThrow();
    String testLines = tests.spec().entriesAt("topics").stream()
        .map(topic -> "\ntopic " + topic.name())
        .collect(Collectors.joining("", "\nuser test", ""));
    return new DenialReport(
            tests,
            StateFile.parse(BundleFiles.of(bundle).desiredState().lines().stream()
                .map(StateLine::text)
                .collect(Collectors.joining("\n", "", testLines))),
            activity,
            isPermissive)
        .format(name -> name);
  }

  private static void assertContains(String expected, String report) {
    assertTrue(report.contains(expected), report);
  }

  @Test
  void suggestsTopicPermissionsAndTeamExceptionsAndKeepsDefaultGroup() {
    assertContains(
        """
        # billing.yaml
        spec:
          topics:
            placed-dlt: {}  # if the topic must be compacted, add config: {cleanup.policy: compact}
          users:
            billing:
              reads: [placed, placed-dlt]
              groups: [billing, retries]

        # kafka.yaml
        include:
          - path: billing.yaml
            allow:
              reads: [placed, placed-dlt]
              topics: [placed-dlt]
              groups: [retries]
        """,
        report(
            denied("billing DESCRIBE Topic placed-dlt Metadata"),
            denied("billing READ Topic placed-dlt Fetch"),
            denied("billing READ Group retries JoinGroup")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      CN=billing WRITE Topic placed Produce | writes: [placed]
      shop READ Topic placed Fetch | reads: [placed]
      shop CREATE Topic placed CreateTopics | remove the code that creates
      shop CREATE Topic placed CreateTopics | {operations: [create], resource: topic, name: placed}
      billing CREATE Topic placed CreateTopics | topics: [placed]
      shop DESCRIBE_CONFIGS Cluster kafka-cluster DescribeConfigs | {operations: [describe-configs], resource: cluster}
      shop READ Group view-1798712378540 JoinGroup | view-*
      shop READ Group view.1798712378-0 JoinGroup | view.*
      shop READ Group view-2026-12-31T10:19:38.540Z JoinGroup | view-*
      shop READ Group view_20261231-101938 JoinGroup | view_*
      shop WRITE TransactionalId tx-84512378540123-a InitProducerId | tx-*
      shop READ Group view-2026-12-31 JoinGroup | groups: [view-2026-12-31]
      shop READ Group tenant-123456789012 JoinGroup | groups: [tenant-123456789012]
      shop WRITE Topic paid Produce | writes: [placed, paid]
      shop DESCRIBE Topic paid DescribeTopicPartitions | {operations: [describe], resource: topic, name: paid}
      shop READ Group audit JoinGroup | groups: [probe, audit]
      shop DESCRIBE Topic plaxed Metadata | misspelling of "placed"
      shop DESCRIBE Topic billing.paid Metadata | billing.yaml
      shop WRITE TransactionalId tx-0 InitProducerId | tx-*
      shop WRITE TransactionalId tx-0c7e0a52-6f1b-4c55-9d1e-3b8a1f6e2d90-0 InitProducerId | tx-*
      shop DESCRIBE_CONFIGS Topic placed DescribeConfigs | {operations: [describe-configs], resource: topic, name: placed}
      shop DELETE Group audit DeleteGroups | {operations: [delete], resource: group, name: audit}
      billing DESCRIBE Cluster kafka-cluster DescribeAcls | cluster: [describe]
      """)
  void suggestsNarrowestEdit(String request, String expected) {
    String report = report(denied(request));
    assertContains(expected, report);
    assertContains("merge these lines", report);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      shop ALTER Topic placed CreatePartitions | more partitions
      shop ALTER_CONFIGS Topic placed IncrementalAlterConfigs | declare the settings
      shop DESCRIBE Topic old Metadata | state: absent
      shop DESCRIBE Topic shop-totals-changelog Metadata | users.shop.streams
      shop DESCRIBE Topic __consumer_offsets Metadata | cannot be declared
      shop DESCRIBE Group 0c7e0a52-6f1b-4c55-9d1e-3b8a1f6e2d90 FindCoordinator | fixed text
      shop DESCRIBE Group a* FindCoordinator | fixed text
      shop READ Group 1798712378540 JoinGroup | fixed text
      shop ALTER Cluster kafka-cluster CreateAcls | super user
      billing DESCRIBE Topic placed Metadata | whether the client reads, writes or only describes
      shop DESCRIBE Group audit FindCoordinator | {operations: [describe], resource: group
      shop DESCRIBE TransactionalId tx FindCoordinator | kafka-k3s.local.permissive
      billing WRITE Topic * InitProducerId | may not write to any topic
      shop CREATE Topic stock CreateTopics | cleanup.policy
      guest READ Topic placed Fetch | declare users.guest
      """)
  void suggestsNoPermissionIfItWouldBeWrongOrTooWide(String request, String expected) {
    String report = report(denied(request));
    assertContains(expected, report);
    assertFalse(report.contains("merge these lines"), report);
  }

  @Test
  void pointsToDenyAcl() {
    assertContains(
        "type: deny", report(new DeniedRequest("shop", "READ", "Topic", "placed", "Fetch", true)));
  }

  @Test
  void editsEnvironmentThatOverridesTheList() throws IOException {
    Files.writeString(
        directory.resolve("kafka.yaml"),
        KAFKA_YAML + "environments: {dev: {spec: {users: {shop: {writes: []}}}}}\n");
    assertContains(
        "environments:\n  dev:\n    spec:\n      users:",
        report(denied("shop WRITE Topic placed Produce")));
  }

  @Test
  void recognizesProbes() {
    assertTrue(denied("shop DESCRIBE Topic paid OffsetFetch").isHarmless());
    assertFalse(denied("shop DESCRIBE Group audit OffsetFetch").isHarmless());
    assertFalse(denied("shop WRITE Topic * InitProducerId").isHarmless());
    assertTrue(denied("shop CREATE Cluster kafka-cluster CreateTopics").isHarmless());
    assertTrue(denied("shop DESCRIBE Cluster kafka-cluster ListGroups").isHarmless());
    assertFalse(denied("shop CREATE Topic paid CreateTopics").isHarmless());
    assertFalse(denied("shop WRITE TransactionalId tx InitProducerId").isHarmless());
  }

  @Test
  void expectedDenialMatchesOnlyItsUserTypeAndName() {
    ExpectedDenial expected = ExpectedDenial.parse("shop:topic:pla*").orElseThrow();
    assertTrue(expected.matches(denied("shop READ Topic placed Fetch")));
    assertTrue(expected.matches(denied("shop WRITE Topic * InitProducerId")));
    assertFalse(expected.matches(denied("billing READ Topic placed Fetch")));
    assertFalse(expected.matches(denied("shop READ Group placed JoinGroup")));
    assertFalse(expected.matches(denied("shop READ Topic paid Fetch")));
    for (String invalid : List.of("", "shop", "shop:topics:a", "shop:topic:", "shop:topic:*a")) {
      assertEquals(Optional.empty(), ExpectedDenial.parse(invalid), invalid);
    }
  }

  @Test
  void permissiveRunSuggestsOnlyTheAccessAndSettingsThatWereUsed() {
    Set<DeniedRequest> denials = Set.of(
        denied("shop DESCRIBE Group audit FindCoordinator"),
        denied("shop DESCRIBE Topic stock Metadata"),
        denied("shop CREATE Topic stock CreateTopics"),
        denied("shop WRITE Topic stock Produce"));
    var compacted = new ClientActivity.TopicSettings(3, Map.of("cleanup.policy", "compact"));
    String report = report(new ClientActivity(denials, Set.of(), Map.of("stock", compacted)), true);
    assertContains("stock: {partitions: 3, config: {cleanup.policy: compact}}", report);
    assertContains(
        "acls: [{operations: [describe], resource: group, name: audit}, {operations: [create], resource: topic, name: stock}]",
        report);
    assertContains("remove the code that creates", report);
    assertContains("writes: [placed, stock]", report);
    assertFalse(report.contains("groups:") || report.contains("reads:"), report);
  }

  @Test
  void grantsTopicsWithRandomNamesOnlyToTests() {
    String report =
        report(denied("shop WRITE Topic loans-0c7e0a52-6f1b-4c55-9d1e-3b8a1f6e2d90 Produce"));
    assertContains("# kafka-test.yaml\nspec:\n  users:\n    shop:\n      writes:", report);
    assertFalse(report.contains("# kafka.yaml"), report);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      reminders | reminders: {}
      billing.paid | # billing.yaml
      plaxed | misspelling of "placed"
      old | state: absent
      """)
  void namesMissingTopic(String topic, String expected) {
    String report = report(new ClientActivity(Set.of(), Set.of(topic), Map.of()), false);
    assertContains("do not exist:\n  " + topic, report);
    assertContains(expected, report);
  }

  @Test
  void grantsNoCreationOfAutomaticallyCreatedTopic() {
    String report = report(
        denied("shop CREATE Topic placed Metadata"),
        denied("shop CREATE Topic placed CreateTopics"));
    assertFalse(report.contains("acls"), report);
  }

  @Test
  void keepsTimestampInNameOfDeclaredTopic() throws IOException {
    Files.writeString(
        directory.resolve("kafka.yaml"),
        KAFKA_YAML.replace("old: {state: absent}", "dump-1798712378: {}"));
    assertContains(
        "writes: [placed, dump-1798712378]",
        report(denied("shop WRITE Topic dump-1798712378 Produce")));
  }

  private String streamsReport(String user, String id, String internalTopic) {
    Set<DeniedRequest> denials = Set.of(
        denied(user + " READ Group " + id + " JoinGroup"),
        denied(user + " WRITE TransactionalId " + id
            + "-0c7e0a52-6f1b-4c55-9d1e-3b8a1f6e2d90-1 InitProducerId"),
        denied(user + " CREATE Topic " + id + internalTopic + " CreateTopics"),
        denied(user + " WRITE Topic " + id + internalTopic + " Produce"));
    return report(new ClientActivity(denials, Set.of(), Map.of()), true);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      tally | -sums-changelog
      vote-tally | -KSTREAM-AGGREGATE-STATE-STORE-0000000003-repartition
      tally.v2 | -KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic
      tally | -owners-subscription-registration-topic
      """)
  void suggestsStreamsInsteadOfGroupsAndTransactions(String id, String internalTopic) {
    assertContains(
        "# kafka.yaml\nspec:\n  users:\n    shop:\n      streams: " + id + "\n\n",
        streamsReport("shop", id, internalTopic));
  }

  @Test
  void pastedStreamsSuggestionKeepsDefaultGroupAndFitsTeamLimits() throws IOException {
    String report = streamsReport("billing", "tally", "-sums-changelog");
    assertContains("groups: [billing]\n      streams: tally\n", report);
    Files.writeString(
        directory.resolve("billing.yaml"),
        TEAM_YAML.replace("[placed]", "[placed], groups: [billing], streams: tally"));
    String allow =
        report.substring(report.indexOf("allow:\n"), report.lastIndexOf("For the items"));
    Files.writeString(
        directory.resolve("kafka.yaml"), KAFKA_YAML.replace("allow: {reads: [placed]}", allow));
    assertTrue(report().isBlank());
  }

  @Test
  void findsStreamsApplicationWhoseGroupIsAlreadyGranted() {
    assertContains(
        "billing:\n      streams: billing\n",
        report(denied("billing DESCRIBE Topic billing-sums-changelog Metadata")));
  }

  @ParameterizedTest
  @CsvSource({"streams: first, tally", "groups: [], tally-1798712378540"})
  void suggestsAclForSecondOrGeneratedApplicationId(String field, String id) throws IOException {
    Files.writeString(
        directory.resolve("kafka.yaml"), KAFKA_YAML.replace("writes: [placed]", field));
    String report = streamsReport("shop", id, "-sums-changelog");
    assertContains(
        "{operations: [create, read, write, delete], resource: topic, name: tally-*}", report);
    assertFalse(report.contains("streams:"), report);
  }

  @Test
  void offersEachItemForOneFileIfTestsHaveTheirOwnUser() {
    testFile = "spec: {users: {test: {}}}";
    Set<DeniedRequest> requests = Set.of(
        denied("shop DESCRIBE Topic failed DescribeTopicPartitions"),
        denied("shop CREATE Topic failed CreateTopics"),
        denied("shop WRITE Topic failed Produce"),
        denied("test READ Topic failed Fetch"),
        denied("test WRITE Topic scratch Produce"));
    String report = report(
        new ClientActivity(
            requests, Set.of(), Map.of("failed", new ClientActivity.TopicSettings(2, Map.of()))),
        true);
    assertEquals("""
        # kafka.yaml
        spec:
          topics:
            failed: {partitions: 2}
          users:
            shop:
              writes: [placed, failed]

        For the items that only tests need, merge these lines into the following file. It applies only to local brokers.

        # kafka-test.yaml
        spec:
          users:
            test:
              reads: [failed]
              writes: [scratch]
          topics:
            scratch: {}
        """, report.substring(report.indexOf("# kafka.yaml")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      shop WRITE Topic out Produce | writes: [placed, out]
      shop READ Topic out Fetch | reads: [out]
      shop DESCRIBE_CONFIGS Topic out DescribeConfigs | {operations: [describe-configs], resource: topic, name: out}
      billing WRITE Topic out Produce | topics: [out]
      """)
  void movesTestTopicThatTheApplicationUsesToProduction(String request, String expected) {
    testFile = "spec: {topics: {out: {partitions: 2}}, users: {test: {reads: [out]}}}";
    String report = report(denied(request));
    assertContains("Remove it from kafka-test.yaml", report);
    assertContains("  topics:\n    out: {partitions: 2}", report);
    assertContains(expected, report);
    assertFalse(report.contains("only tests need"), report);
  }

  @Test
  void keepsTestTopicOfASharedUserInTheFileForTests() {
    testFile = "spec: {topics: [out], users: {shop: {groups: [probe]}}}";
    assertFalse(report(denied("shop WRITE Topic out Produce")).contains("# kafka.yaml"));
  }

  @Test
  void offersOnlyTheInputTopicIfTheApplicationStoppedAtItsLookup() {
    testFile = "spec: {users: {test: {}}}";
    Set<DeniedRequest> requests = Set.of(
        denied("shop READ Group shouter JoinGroup"),
        denied("shop DESCRIBE Topic in Metadata"),
        denied("test CREATE Topic in Metadata"),
        denied("test WRITE Topic in Produce"),
        denied("test READ Topic out Fetch"));
    String report = report(new ClientActivity(requests, Set.of(), Map.of()), true);
    assertContains("Declare the topic, and repeat the permissive run", report);
    assertContains("this report may be incomplete", report);
    assertEquals(
        "# kafka.yaml\nspec:\n  topics:\n    in: {}  # if the topic must be compacted, add config: {cleanup.policy: compact}\n",
        report.substring(report.indexOf("# kafka.yaml")));
  }

  @Test
  void grantsLookupOfDeclaredTopicInPermissiveRun() {
    Set<DeniedRequest> lookup = Set.of(denied("billing DESCRIBE Topic placed Metadata"));
    assertContains(
        "operations: [describe]", report(new ClientActivity(lookup, Set.of(), Map.of()), true));
  }

  @Test
  void explainsHowToSeparateItemsOfSharedUser() {
    assertContains(
        "a user that only kafka-test.yaml declares",
        report(denied("shop READ Topic placed Fetch")));
  }
}
