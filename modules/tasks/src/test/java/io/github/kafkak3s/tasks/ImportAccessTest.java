package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static io.github.kafkak3s.tasks.ImportedTree.SCRAM;
import static io.github.kafkak3s.tasks.ImportedTree.SIMPLE;
import static io.github.kafkak3s.tasks.ImportedTree.cluster;
import static io.github.kafkak3s.tasks.ImportedTree.field;
import static io.github.kafkak3s.tasks.ImportedTree.summaryOf;
import static io.github.kafkak3s.tasks.ImportedTree.user;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.operations.importer.ImportResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an import gives no client more access than it had. */
class ImportAccessTest {
  private static final String WRITE =
      "{resource: {type: topic, name: threads}, operations: [Write]}";

  private ImportedTree tree;

  @BeforeEach
  void createTree(@TempDir Path root) {
    tree = new ImportedTree(root);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      authorization: {type: simple, superUsers: [weaver]} | superUser: true | ''
      authorization: {type: simple, superUsers: ["User:weaver"]} | writes: [threads] | itself: User:weaver
      authorization: {type: simple, superUsers: [CN=weaver, CN=root]} | writes: [threads] | User:CN=weaver
      authorization: {type: simple, superUsers: [" weaver", ANONYMOUS]} | writes: [threads] | User: weaver
      authorization: {type: opa} | '' | did not use the ACLs
      config: {} | writes: [threads] | no authorizer: weaver
      """)
  void followsStrimziAuthorization(String authorization, String expected, String reported)
      throws IOException {
    ImportResult result = tree.write(
            "a.yaml", cluster(SCRAM, authorization) + user("weaver", WRITE))
        .run();
    assertEquals("{weaver: {" + expected + "}}", field(result, "users"));
    assertContainsAll(summaryOf(result), reported);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      resource: {type: group, name: g}, operations: [Write] | '' | Write on group "g" for weaver
      resource: {type: topic, name: "pay*"}, operations: [Read] | '' | lose the ACL "allow read on the topic named pay*"
      resource: {type: topic, name: "*", patternType: prefix}, operations: [All] | '' | topic prefix *
      resource: {type: topic}, operations: [Delete] | '' | Delete on topic ""
      resource: {type: topic, name: a}, operation: Read, host: 10.0.0.0/8 | '' | from 10.0.0.0/8
      resource: {type: group, name: "a:b"}, operation: Read | name: a:b, operations: [read], resource: group | ''
      resource: {type: group, name: a b}, operation: Read, type: deny | name: a*, operations: [read], resource: group, type: deny | get the ACL "deny
      """)
  void narrowsOnlyTheAclThatCannotBeExpressed(String acl, String expected, String reported)
      throws IOException {
    ImportResult result = tree.write(
            "a.yaml", cluster(SCRAM, SIMPLE) + user("weaver", WRITE + ", {" + acl + "}"))
        .run();
    String acls = expected.isEmpty() ? "" : "acls: [{" + expected + "}], ";
    assertEquals("{weaver: {" + acls + "writes: [threads]}}", field(result, "users"));
    assertContainsAll(summaryOf(result), reported);
  }

  @ParameterizedTest
  @CsvSource({"ANONYMOUS, unset", "User:ANONYMOUS, scram-sha-512", "admin, scram-sha-512"})
  void staysOpenOnlyIfAnonymousWasSuperUser(String superUser, String expected) throws IOException {
    tree.write(
        "a.yaml",
        cluster(
            "type: internal", "authorization: {type: simple, superUsers: ['" + superUser + "']}"));
    assertEquals(expected, field(tree.run(), "authentication"));
  }

  /** In a state of several ConfigMaps, an ACL can come before its user. */
  @Test
  void comparesAclsThatNeedSeveralConfigMaps() throws IOException {
    StringBuilder manifests = new StringBuilder(cluster(SCRAM, SIMPLE));
    for (int user = 0; user < 10; user++) {
      String acls = IntStream.range(0, 100)
          .mapToObj(topic -> WRITE.replace("threads", "t".repeat(200) + topic))
          .collect(Collectors.joining(", "));
      manifests.append(user("weaver-" + user, acls));
    }

    ImportResult result = tree.write("a.yaml", manifests.toString()).run();

    assertTrue(result.isCompared());
    assertFalse(summaryOf(result).contains("weaver"), summaryOf(result));
  }

  @Test
  void leavesOutUserWithIdentityOfBrokers() throws IOException {
    String manifests = cluster(SCRAM, SIMPLE) + user("loom", WRITE) + user("weaver", WRITE);
    ImportResult result =
        tree.write("a.yaml", manifests.replace("scram-sha-512", "tls")).run();
    assertEquals("{weaver: {writes: [threads]}}", field(result, "users"));
    assertContainsAll(summaryOf(result), "Users that were not imported");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      podSelector: {matchLabels: {app: a}} | {clients: [{namespace: loom, podLabels: {app: a}}]}
      namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: b}} | {clients: [{namespace: b}]}
      namespaceSelector: {matchLabels: {team: b}} | {clients: [{namespace: loom, podLabels: {allowed-kafka-client: true}}]}
      namespaceSelector: {} | unset
      """)
  void keepsNetworkPolicyPeers(String peer, String expected) throws IOException {
    tree.write("a.yaml", cluster("type: internal, networkPolicyPeers: [{" + peer + "}]", ""));
    assertEquals(expected, field(tree.run(), "networkPolicy"));
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.0/8, false", "0.0.0.0/0, true"})
  void exposesOnlyUnrestrictedListener(String range, boolean isExposed) throws IOException {
    String configuration =
        ", configuration: {loadBalancerSourceRanges: [%s], brokers: [{broker: 0, advertisedHost: kafka.example.com}]}"
            .formatted(range);
    tree.write(
        "a.yaml", cluster(SCRAM.replace("internal", "loadbalancer") + configuration, SIMPLE));
    assertEquals(isExposed, field(tree.run(), "listeners").contains("expose"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      weaver | true | ''
      User:CN=weaver | true | ''
      '' | acls --add --allow-principal User:CN=weaver --topic b | ''
      '' | acls --add --allow-principal User:weaver --producer --group g | ''
      '' | acls --bootstrap-server other:9092 --add --allow-principal User:weaver --topic b | ''
      '' | for a in --add --remove; do acls $a --allow-principal User:weaver --topic b; done | ''
      '' | acls --add --deny-principal "User:*" --topic b --resource-pattern-type PREFIXED | 'acls: [{name: b*, operations: [all], resource: topic, type: deny}], '
      """)
  void followsKafkaForScriptsAndSuperUsers(String superUsers, String command, String expected)
      throws IOException {
    String broker =
        Files.readString(CaseFiles.groupDirectory("lint/bases").resolve("one-node.yaml"));
    String variables = """
        env:
                - {name: KAFKA_AUTHORIZER_CLASS_NAME, value: org.apache.kafka.metadata.authorizer.StandardAuthorizer}
                - {name: KAFKA_SUPER_USERS, value: "%s"}
        """.formatted(superUsers);
    String script =
        "acls --add --allow-principal User:weaver --operation WRITE --topic a; " + command;
    tree.write(
        "a.yaml",
        broker
            .replace("PLAINTEXT:PLAINTEXT", "PLAINTEXT:SASL_PLAINTEXT")
            .replace("env:\n", variables));
    tree.write("c.yaml", broker.replace("events", "other"));
    tree.write("b.yaml", """
        apiVersion: v1
        kind: Pod
        metadata: {name: setup}
        spec: {containers: [{name: setup, image: "apache/kafka:4.1.1", command: [sh, -c, '%s']}]}
        """.formatted(script.replace("acls", "kafka-acls.sh")));
    assertEquals("{weaver: {" + expected + "writes: [a]}}", field(tree.run(), "users"));
  }
}
