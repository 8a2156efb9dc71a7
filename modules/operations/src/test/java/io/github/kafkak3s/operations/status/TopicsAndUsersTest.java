package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.report.JsonReport;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the comparison of topics and users with kafka.yaml. The simulated time is 18:45. */
class TopicsAndUsersTest {
  private static final String SECURITY =
      "  tls: {secret: kafka-tls}\n  authentication: scram-sha-512\n";
  private static final String DECLARATIONS = SECURITY + """
    topics: {orders: {partitions: 1}}
    users: {shop: {writes: [orders]}, intern: {state: absent}}
    """.indent(2);
  private static final String ORDERS = topic("orders", "");
  private static final String WRITE_ORDERS = acl("allow write topic orders literal *");
  private static final String SHOP = user("shop", WRITE_ORDERS, "");

  private static final String CORRECTIONS = """
    provisioner: |
      {version: 1, time: 2026-12-20T18:44:00Z, items: [], corrections: [
        {time: 2026-12-18T10:00:00Z, kind: topic, name: orders, message: long ago},
        {time: 2026-12-20T10:00:00Z, kind: user, name: shop, message: no longer allow read}]}
    """;

  private static CommittedManifests declared;

  @BeforeAll
  static void compileBundle() throws IOException {
    declared = ScaledBundles.compileWith(DECLARATIONS);
  }

  @Test
  void matchesOnlyAfterComparingEverything() throws Exception {
    assertContains("and the cluster matches", messages(declared, kafka(ORDERS, SHOP)));
    assertContains("Not checked: topics, users", messages(declared, "state: no listing"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{\"version\":1,\"time\":",
        "{version: 2, items: [], time: 2026-12-20T18:44:00Z}",
        "{version: 1, time: 2026-12-20T18:44:00Z}"
      })
  void missingOrUnreadableReportIsNotAMatch(String report) throws Exception {
    String output = messages(declared, kafka(ORDERS, SHOP) + "provisioner: '" + report + "'");
    assertContains("Not checked: the topic provisioner's report", output);
    assertFalse(output.contains("the cluster matches"), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "logDirs: failed",
        "logDirs: [{unanswered: '1'}]",
        "dynamicConfigs: [{unanswered: '1'}]",
        "dynamicConfigs: [{unanswered: ''}]"
      })
  void isNotHealthyIfABrokerHasNotAnswered(String section) throws Exception {
    String output = messages(
        declared, kafka(ORDERS, SHOP).replace("inspect: {", "inspect: {" + section + ", "));

    assertContains("Not checked: broker settings and disks", output);
    assertFalse(output.contains("healthy"), output);
  }

  @Test
  void staleReportIsAWarningAndExplainsNothing() throws Exception {
    String stale =
        report("user", "shop", "state: waiting, code: secret-missing").replace("18:44", "18:30");
    String output = messages(declared, kafka(ORDERS, "") + stale);
    assertContains(
        "warning: The topic provisioner has not completed a pass since 2026-12-20 18:30", output);
    assertContains("seen: shop has no password", output);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
    user    | shop   | state: waiting, code: secret-missing             | warning: The topic provisioner cannot set the password of user "shop" without the Secret "kafka-user-shop"
    user    | shop   | state: waiting, code: retrying, revocation: true | error: The topic provisioner is waiting to apply user "shop"
    topic   | orders | state: waiting, code: added-later                | info: The topic provisioner is waiting to apply topic "orders"
    topic   | orders | state: waiting, since: 2026-12-20T18:00:00Z      | warning: The topic provisioner is waiting to apply topic "orders"
    topic   | orders | state: held, code: keeps-less                    | warning: The topic provisioner holds back a change to topic "orders"
    topic   | a.b    | state: held, code: topic-reappeared              | a[.]b
    topic   | orders | state: failed, code: rejected                    | error: The topic provisioner cannot apply topic "orders"
    cluster | kafka  | state: waiting, code: kafka-unreachable          | is waiting to apply all topics and users
    user    | shop   | state: held, code: manual-deny, commands: [kafka-acls --remove --force] | client.properties --remove --force
    user    | shop   | state: held, code: manual-quota, commands: [kafka-configs --alter] | kafka-configs.sh
    user    | shop   | state: held, code: manual-password               | Put a new password into the Secret
    user    | shop   | state: failed, code: repeated-correction         | corrections of user "shop" do not last
    cluster | kafka  | state: failed, code: superseded                  | start a new pod: kubectl -n kafka
    cluster | replicas | state: failed, code: move-blocked              | warning: The topic provisioner cannot reassign
    """)
  void namesUnappliedItemOnceWhileProvisionerIsUnready(
      String kind, String name, String fields, String expected) throws Exception {
    String state = kafka(
            kind.equals("topic") && name.equals("orders") ? "" : ORDERS,
            kind.equals("user") ? "" : SHOP)
        + report(kind, name, fields) + """
      changes:
        Deployment/*: {status: {readyReplicas: 0}}
        Pod/kafka-provision-7d4f9c-x2x4k:
          status:
            conditions: [{type: Initialized, status: "True"}]
            containerStatuses: [{name: provision, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}]
      """;
    String output = messages(declared, state);
    assertContains(expected, output);
    assertContains("seen: The reason.", output);
    assertEquals(1, cluster(declared, state).problems().size(), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "changes: {Deployment/*: null}",
        "changes: {Deployment/*: {status: {readyReplicas: 0}}}\nprovisioner: ''"
      })
  void revokedAccessIsAnErrorWhateverTheProvisionerDoes(String provisioner) throws Exception {
    assertContains(
        "error: Kafka still grants access that kafka.yaml has revoked from user \"intern\"",
        messages(declared, kafka(ORDERS, SHOP + user("intern", "", "")) + provisioner));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
    allow all topic * literal *               | error: Kafka grants more
    allow write topic orders prefixed *       | undeclared ACL: allow write on topic orders*
    allow write topic orders literal 10.0.0.1 | undeclared ACL: allow write on topic orders from 10.0.0.1
    deny write topic orders literal *         | error: Kafka does not grant
    """)
  void reportsAclAddedByHand(String added, String expected) throws Exception {
    String output = messages(declared, kafka(ORDERS, user("shop", WRITE_ORDERS + acl(added), "")));
    assertContains(expected, output);
    assertContains("wait for the next pass", output);
  }

  @Test
  void exemptionFromDefaultQuotasIsNotAnUndeclaredUser() throws Exception {
    CommittedManifests limited =
        ScaledBundles.compileWith(DECLARATIONS + "  defaultQuotas: {producer_byte_rate: 1Mi}\n");
    String programs =
        user("CN=kafka", "", "producer_byte_rate: 2147483647").replace("scram-sha-512", "");

    assertContains("CN=kafka", messages(declared, kafka(ORDERS, SHOP + programs)));
    assertFalse(messages(limited, kafka(ORDERS, SHOP + programs)).contains("CN=kafka"));
  }

  @Test
  void aclThatWasNarrowedDuringAPauseIsNotExcess() throws Exception {
    CommittedManifests paused = ScaledBundles.compileWith(
        DECLARATIONS.replace("[orders]", "[ord*]") + "  provisioner: {paused: true}\n");
    String widened = user("shop", acl("allow write topic * literal *"), "");

    assertFalse(messages(paused, kafka(ORDERS, SHOP)).contains("grants more"));
    assertContains("grants more", messages(paused, kafka(ORDERS, widened)));
  }

  @Test
  void listsRecentCorrectionsOfHealthyCluster() throws Exception {
    SimulatedKubernetes cluster = cluster(declared, kafka(ORDERS, SHOP) + CORRECTIONS);
    String output = cluster.statusMessages();
    assertContains("seen: 2026-12-20 10:00:00Z: no longer allow read", output);
    assertFalse(output.contains("long ago"), output);
    assertReport("healthy", cluster.status().json().write(cluster.problems()));
  }

  @Test
  void neverAdvisesGrantingAccessToLockedOutUser() throws Exception {
    String shop =
        user("shop", WRITE_ORDERS + acl("deny all topic * literal *"), "producer_byte_rate: 1.0");
    String output = messages(declared, kafka(ORDERS, shop) + CORRECTIONS + """
      log: >
        [2026-12-20 18:44:50,000] INFO Principal = User:shop is Denied operation = WRITE from host = 10.42.0.9
        on resource = Topic:LITERAL:orders for request = Produce (kafka.authorizer.logger)
      """);
    assertContains("warning: Kafka restricts user \"shop\" more than kafka.yaml does", output);
    assertContains("has a deny ACL that was set by hand", output);
    assertFalse(output.contains("next pass") || output.contains("grant"), output);
  }

  @Test
  void idleContainerDoesNotHideCrashingProvisioner() throws Exception {
    String output = messages(declared, kafka(ORDERS, SHOP) + """
      provisioner: ''
      changes:
        Pod/kafka-provision-7d4f9c-x2x4k:
          status:
            conditions: [{type: Initialized, status: "True"}]
            containerStatuses:
              - {name: access, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
              - name: provision
                restartCount: 5
                state: {waiting: {reason: CrashLoopBackOff}}
                lastState: {terminated: {reason: OOMKilled, exitCode: 137}}
      """);
    assertContains("memory", output);
  }

  @Test
  void reportsLostUsersAndChangedQuotas() throws Exception {
    assertContains(
        "error: Kafka does not grant the access that kafka.yaml declares for user \"shop\"",
        messages(declared, kafka(ORDERS, "")));
    assertContains(
        "shop has producer_byte_rate=10485760, but kafka.yaml declares no quota",
        messages(
            declared, kafka(ORDERS, user("shop", WRITE_ORDERS, "producer_byte_rate: 1.048576E7"))));
  }

  @Test
  void namesUndeclaredTopicsAndUsersOfHealthyCluster() throws Exception {
    String output = messages(
        declared,
        kafka(
            ORDERS + topic("leftover", "") + topic("__consumer_offsets", ""),
            SHOP + user("old", "", "")));
    assertContains("info: kafka.yaml does not declare the topic \"leftover\"\n", output);
    assertContains("info: kafka.yaml does not declare the user \"old\"\n", output);
    assertContains("is healthy", output);
  }

  @Test
  void undeclaredUserIsAnErrorIfGitIsTheCompleteList() throws Exception {
    CommittedManifests complete = ScaledBundles.compileWith(DECLARATIONS
        + "  provisioner: {undeclaredUsers: revoke, exemptUsers: [tool-*], paused: true}");
    String output =
        messages(complete, kafka(ORDERS, SHOP + user("old", "", "") + user("tool-a", "", "")));
    assertContains("has revoked from user \"old\"", output);
    assertContains("to revoke the access, set provisioner.paused to false", output);
    assertFalse(output.contains("tool-a"), output);
    assertContains(
        "to revoke the access, wait for the next pass",
        messages(complete, kafka(ORDERS, SHOP + user("old", "", "")) + CORRECTIONS));
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, -1, true",
    "cleanup.policy, compact, true",
    "retention.bytes, -1, true",
    "max.message.bytes, 5000000, true",
    "min.insync.replicas, 2, false",
    "retention.ms, 604800000, false",
    "leader.replication.throttled.replicas, 0:1, false"
  })
  void reportsUndeclaredSettingInSavedOutputUnlessInheritedOrTemporary(
      String setting, String value, boolean isReported) throws Exception {
    String output = messages(declared, """
      partitions: |
        Topic: orders Configs: %s=%s
        Topic: orders Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
      """.formatted(setting, value));
    assertEquals(
        isReported,
        output.contains("warning: Topic \"orders\" has the setting " + setting + "=" + value),
        output);
  }

  @Test
  void pastedEntriesDeclareExactlyTheLiveState() throws Exception {
    String acls = Stream.of(
            "allow read topic a. prefixed *",
            "allow describe topic a. prefixed *",
            "deny read topic a.secret literal *",
            "allow write topic * literal 10.0.0.1",
            "allow describe cluster kafka-cluster literal *",
            "allow write transactional-id tx:1 literal *")
        .map(TopicsAndUsersTest::acl)
        .collect(Collectors.joining());
    String state = kafka(
        topic(
                "a.b",
                "cleanup.policy: 'compact,delete', retention.ms: '-1', min.cleanable.dirty.ratio: '0.1', preallocate: 'true'")
            + topic("007", "")
            + topic("no", ""),
        user("app", acls, "consumer_byte_rate: 1000.0") + user("null", "", ""));
    String entries = cluster(declared, state).status().adoption().write().orElseThrow();
    assertEquals(
        List.of(),
        cluster(ScaledBundles.compileWith(SECURITY + entries), state).problems(),
        entries);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
    *   | allow read topic a literal *           | ''                      | its name
    app | allow read topic a* literal *          | ''                      | its ACL
    app | allow create-tokens user b literal *   | ''                      | its ACL
    app | allow read topic a literal *           | request_percentage: 2.5 | the value of its quota
    """)
  void leavesOutUserThatCannotBeDeclaredExactly(String name, String acl, String quotas, String part)
      throws Exception {
    String entries = cluster(declared, kafka(ORDERS, user(name, acl(acl), quotas)))
        .status()
        .adoption()
        .write()
        .orElseThrow();
    assertContains("cannot express " + part, entries);
    assertFalse(entries.contains("users:"), entries);
  }

  @Test
  void printsNoEntriesWithoutACompleteListOfTopics() throws Exception {
    assertEquals(
        Optional.empty(), cluster(declared, "exec: timeout").status().adoption().write());
  }

  @Test
  void jsonReportMatchesItsSchemaAndStatesTheResult() throws Exception {
    String healthy = kafka(ORDERS + topic("leftover", ""), SHOP);
    Map<String, String> states = Map.of(
        "healthy",
        healthy,
        "incomplete",
        "exec: forbidden",
        "progressing",
        healthy + report("topic", "orders", "state: waiting"),
        "warning",
        healthy + report("topic", "orders", "state: held"),
        "error",
        "changes: {Pod/*: null, Service/*: null}");
    for (Map.Entry<String, String> state : states.entrySet()) {
      Status status = cluster(declared, state.getValue()).status();
      assertReport(state.getKey(), status.json().write(status.problems()));
    }
    assertReport(
        "unreachable", JsonReport.ofUnreachableCluster(declared, Problem.error("No route")));
  }

  @Test
  void jsonReportListsHoldsWithTheirStart() throws Exception {
    Status status = cluster(
            SimulatedStates.loadCommittedManifests("smallest"),
            "usage: {kafka-0: clock.held=1 holdSeconds.CLOCK=50 age=10, kafka-1: newDisk.waiting=1}")
        .status();
    String json = status.json().write(status.problems());

    assertReport("error", json);
    assertEquals(
        List.of("clock 2026-12-20T18:44:00Z", "new-disk unknown"),
        YamlNodes.parse(json).itemsAt("pods").stream()
            .flatMap(pod -> pod.itemsAt("holds").stream())
            .map(hold -> hold.textAt("reason") + " "
                + Timestamps.parse(hold.textAt("since")).map(Object::toString).orElse("unknown"))
            .toList());
  }

  private static void assertReport(String result, String json) throws IOException {
    String schema =
        Files.readString(CaseFiles.repositoryRoot().resolve("docs/status-report.schema.json"));
    assertEquals(
        List.of(),
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
            .getSchema(schema, InputFormat.JSON)
            .validate(json, InputFormat.JSON),
        json);
    assertEquals(result, YamlNodes.parse(json).textAt("result"), json);
  }

  private static String kafka(String topics, String users) {
    return "inspect: {quorum: {leader: 0, voters: [0, 1, 2]}, topics: [%s], users: [%s]}\n"
        .formatted(topics, users);
  }

  private static String topic(String name, String config) {
    return "{name: '%s', config: {%s}, partitions: [{id: 0, leader: 0, replicas: [0, 1, 2], isr: [0, 1, 2]}]},"
        .formatted(name, config);
  }

  private static String user(String name, String acls, String quotas) {
    return "{principal: 'User:%s', mechanisms: [scram-sha-512], acls: [%s], quotas: {%s}},"
        .formatted(name, acls, quotas);
  }

  private static String acl(String fields) {
    return "{type: %s, operation: %s, resource: %s, name: '%s', patternType: %s, host: '%s'},"
        .formatted((Object[]) fields.split(" ", -1));
  }

  private static String report(String kind, String name, String fields) {
    return "provisioner: '{version: 1, time: 2026-12-20T18:44:00Z, items: [{kind: %s, name: %s, %s, message: The reason.}]}'\n"
        .formatted(kind, name, fields);
  }

  private static SimulatedKubernetes cluster(CommittedManifests committed, String state) {
    return new SimulatedKubernetes(committed, YamlNodes.parse(state));
  }

  private static String messages(CommittedManifests committed, String state) throws Exception {
    return cluster(committed, state).statusMessages();
  }
}
