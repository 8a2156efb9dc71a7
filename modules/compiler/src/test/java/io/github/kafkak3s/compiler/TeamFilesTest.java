package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.TeamFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests team files in a repository whose kafka.yaml is in the module {@code platform}. */
class TeamFilesTest {
  private static final String CLUSTER = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: bus}
      spec:
        version: 4.3.1
        tls: {secret: bus-tls}
        authentication: scram-sha-512
        nodePools: {bus: {replicas: 3, storage: {size: 100Gi}}}
      """;
  private static final String HEADER = "apiVersion: kafka-k3s/v1\nkind: KafkaTeam\n";
  private static final String LIMITED =
      "environments: {dev: , prod: }\ninclude: [{path: ../shop/team.yaml, prefixes: [shop.], allow: {%s}}]";

  @TempDir
  private Path directory;

  private Findings findings;

  @BeforeEach
  void createRepository() throws IOException {
    write(".git", "");
  }

  @TestFactory
  Stream<DynamicTest> splittingLeavesBundlesUnchanged() {
    return IntStream.range(0, 20)
        .mapToObj(seed -> DynamicTest.dynamicTest(
            "seed " + seed, () -> assertSplitKeepsBundles(new Random(seed))));
  }

  private void assertSplitKeepsBundles(Random random) throws IOException {
    List<Integer> ids =
        new ArrayList<>(random.ints(0, 100).distinct().limit(9).boxed().toList());
    List<Bundle> whole = compile(declarations(ids)).orElseThrow().bundles();
    Collections.shuffle(ids, random);
    int first = random.nextInt(4);
    int second = first + random.nextInt(6);
    write("a/team.yaml", HEADER + "spec:\n" + declarations(ids.subList(first, second)));
    write("b/c/team.yaml", HEADER + "spec:\n" + declarations(ids.subList(second, ids.size())));

    assertEquals(
        whole,
        compile(declarations(ids.subList(0, first)) + "include: ../**/team.yaml")
            .orElseThrow()
            .bundles());
  }

  private static String declarations(List<Integer> ids) {
    return """
          topics: {%s}
          users: [%s]
        environments:
          dev: {spec: {topics: {%s}}}
          prod: {spec: {users: {%s}}}
        """.formatted(
            entries(ids, "t#: {partitions: 3}", "t#: {config: {retention.ms: 2d}}"),
            entries(ids, "u#"),
            entries(ids, "t#: {partitions: 1}", "t#: null", "dev#: {}"),
            entries(ids, "u#: {reads: t#}", "u#: null"));
  }

  private static String entries(List<Integer> ids, String... templates) {
    return ids.stream()
        .map(id -> templates[id % templates.length].replace("#", id.toString()))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      topics: [hr.pay] | topics: hr.pay
      topics: [shop] | topics: shop
      groups: {hr: {config: {share.auto.offset.reset: earliest}}} | groups: hr
      topics: {hr.pay: {state: absent}} | topics: hr.*
      users: {hr: {state: absent}} | users: hr
      users: {till: {reads: shop.*}} | users: till
      users: {shop: {reads: "*"}} | reads: "*"
      users: {shop: {reads: shop*}} | reads: s*
      users: {shop: {writes: hr.pay}} | writes: hr.*
      users: {shop: {groups: hr}} | groups: hr
      users: {shop: {groups: shop*}} | groups: shop*
      users: {shop: {transactions: hr-*}} | transactions: hr-*
      users: {shop: {superUser: true}} | superUser: true
      users: {shop: {streams: shop}} | topics: shop-*, transactions: shop-*
      users: {shop: {connect: hr}} | topics: hr-*, groups: "*", transactions: "*"
      users: {shop: {connect: shop.a}} | groups: connect-*, transactions: connect-cluster-shop.a
      users: {shop: {mirrorFrom: shop}} | topics: mm2-*, groups: shop-mm2
      users: {shop: {acls: [{operations: read, resource: topic}]}} | reads: "*"
      users: {shop: {acls: [{operations: all, resource: topic, name: hr.pay}]}} | topics: hr.pay
      users: {shop: {acls: [{operations: alter, resource: cluster, name: shop.a}]}} | superUser: true
      users: {shop: {acls: [{operations: describe, resource: cluster}]}} | cluster: describe
      """)
  void otherNamesRequireException(String spec, String exception) throws IOException {
    for (String layout : List.of("spec: {%s}", "environments: {prod: {spec: {%s}}}")) {
      write("shop/team.yaml", HEADER + layout.formatted(spec));
      assertRejected(
          LIMITED.formatted("reads: hr.pay"), "../shop/team.yaml:3:", "KK0019", "kafka.yaml:10:");
      assertTrue(compile(LIMITED.formatted(exception)).isPresent(), this::output);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      shop.pay. | topics: {shop.pay.sums-changelog: {state: absent}} | topics: shop.pay.*
      shop.pay. | users: {shop: {reads: shop.pay.in}} | reads: shop.pay.in
      shop.pay. | users: {shop: {reads: shop.*}} | reads: shop.*
      shop.pay. | users: {shop: {transactions: shop.p*}} | transactions: shop.p*
      shop.pay. | users: {shop: {groups: shop.pay}} | groups: shop.pay
      shop.pay. | users: {shop.pay.app: {state: absent}} | users: shop.pay.app
      shop.pay. | users: {shop.pay: {}} | users: shop.pay
      shop.a-b | users: {shop: {streams: shop.a}} | topics: shop.a-*, transactions: shop.a-*
      shop- | users: {shop.app: {groups: shop}} | groups: shop
      """)
  void namesOfOverlappingPrefixRequireException(String prefix, String spec, String exception)
      throws IOException {
    write("shop/team.yaml", HEADER + "spec: {%s}".formatted(spec));
    write("pay/team.yaml", HEADER + "spec: {users: {%1$sx: {reads: %1$s*}}}".formatted(prefix));
    assertRejected(twoTeams("", prefix), "../shop/team.yaml:3:", "belongs to another team");
    assertTrue(compile(twoTeams(exception, prefix)).isPresent(), this::output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.", "shop-", "shop.pay.", "s"})
  void overlappingPrefixLeavesRemainingNamesToTeam(String prefix) throws IOException {
    write(
        "shop/team.yaml",
        HEADER + "spec: {topics: [shop.payout], users: {shop: {reads: shop.payo*}}}");
    write("pay/team.yaml", HEADER);
    assertTrue(compile(twoTeams("", prefix)).isPresent(), this::output);
  }

  @Test
  void deadLetterTopicMustBeWritableByTheTeam() throws IOException {
    write(
        "shop/team.yaml",
        HEADER + "spec: {groups: {shop: {config: {errors.deadletterqueue.topic.name: dlq.hr}}}}");
    String limited = LIMITED.replace("dev: , prod: ", "prod: {spec: {version: 4.4.0}}");

    assertRejected(limited.formatted(""), "KK0019", "allow.writes");
    assertTrue(compile(limited.formatted("writes: dlq.hr")).isPresent(), this::output);
  }

  @Test
  void prefixDoesNotCoverInternalTopics() throws IOException {
    write("shop/team.yaml", HEADER);
    write("pay/team.yaml", HEADER + "spec: {users: {_app: {reads: _*}}}");
    assertRejected(twoTeams("", "_"), "belongs to internal topics");
  }

  private static String twoTeams(String exceptionOfShop, String prefixOfPay) {
    return "include: [{path: ../shop/team.yaml, prefixes: [shop.], allow: {%s}}, {path: ../pay/team.yaml, prefixes: [%s]}]"
        .formatted(exceptionOfShop, prefixOfPay);
  }

  @Test
  void lineBreakInTopicConfigCannotAddAcl() throws IOException {
    write("shop/team.yaml", HEADER + """
        spec:
          topics:
            shop.a: {config: {message.format.version: "3.0.0\\nallow shop all topic *"}}
        """);
    assertRejected(
        "include: ../shop/team.yaml\nenvironments: {old: {spec: {version: 3.9.1}}}",
        "message.format.version");
  }

  @Test
  void ownNamesAndDenyAclsNeedNoException() throws IOException {
    write("shop/team.yaml", HEADER + """
        spec:
          topics: [shop.orders]
          users:
            shop: {reads: shop.*, acls: [{type: deny, operations: write, resource: topic}]}
            shop.totals: {streams: shop.totals, writes: shop.orders}
        """);
    assertTrue(compile(LIMITED.formatted("")).isPresent(), this::output);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      include: teams/*.yaml | matches no team file
      include: kafka.yaml | matches no team file
      include: ../../outside.yaml | is outside the repository
      include: ../*/../../*.yaml | is outside the repository
      include: ../link.yaml | links to a file outside
      include: /shop/team.yaml | not a relative path
      include: ../shop | matches a directory
      include: ../**.yaml | not a valid glob
      include: ../[a | not a valid glob
      include: ../.git | not those of a team file
      include: [../shop/team.yaml, ../*/team.yaml] | already includes
      include: [{path: ../shop/team.yaml, prefix: a}] | did you mean "prefixes"
      include: [{path: ../shop/team.yaml, prefixes: }] | list the prefixes
      include: [{path: ../shop/team.yaml, allow: {}}] | has no limit
      environments: {dev: {include: ../shop/team.yaml}} | cannot include
      """)
  @Requires(Requirement.POSIX)
  void rejectsInvalidInclude(String include, String cause) throws IOException {
    write("shop/team.yaml", HEADER);
    Files.createSymbolicLink(
        directory.resolve("repository/link.yaml"), write("../outside.yaml", HEADER));
    assertRejected(include, cause);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      spec: {authentication: none} | cannot set spec.authentication
      include: other.yaml | cannot set include
      topics: [shop.a] | under "spec"
      spec: [shop.a] | must be a map
      spec: {topics: [{name: shop.a}]} | spec.topics must be a map
      spec: {topics: {shop.a: {partition: 1}}} | did you mean "partitions"
      spec: {topics: {shop.a: {replicationFactor: 5}}} | 3 brokers
      spec: {users: {shop: {password: abc}}} | KK0008
      environments: {prd: {}} | dev, prod
      environments: {dev: {spec: {patches: []}}} | cannot set environments.dev.spec.patches
      """)
  void errorsPointIntoTeamFile(String content, String cause) throws IOException {
    write("shop/team.yaml", HEADER + content);
    assertRejected(LIMITED.formatted(""), "../shop/team.yaml:3:", cause);
  }

  @Test
  void duplicateNameIsReportedWithBothFiles() throws IOException {
    write("a/team.yaml", HEADER + "spec: {topics: [audit]}");
    write("b/team.yaml", HEADER + "spec: {topics: [audit], users: [admin]}");
    assertRejected(
        "include: ../*/team.yaml\nenvironments: {dev: {spec: {users: {admin: {superUser: true}}}}}",
        "../b/team.yaml:3:",
        "\"audit\" is also declared at ../a/team.yaml:3:",
        "\"admin\" is also declared at kafka.yaml:10:");
  }

  @Test
  void environmentOfClusterOmitsEntriesOfTeamsOnlyWithNull() throws IOException {
    write("shop/team.yaml", HEADER + "spec: {topics: [a, b], users: [shop]}");
    Map<String, KafkaFile> clusters = compile("""
        include: ../shop/team.yaml
        environments:
          dev: {spec: {users: null, topics: {a: null}}}
          prod: {spec: {topics: [c]}}
        """).orElseThrow().files();

    assertEquals(Map.of(), clusters.get("dev").spec().value(KafkaSpec.USERS));
    assertEquals(Set.of("b"), clusters.get("dev").spec().value(KafkaSpec.TOPICS).keySet());
    assertEquals(
        Set.of("a", "b", "c"),
        clusters.get("prod").spec().value(KafkaSpec.TOPICS).keySet());
  }

  @Test
  void wildcardsIgnoreCaseAndSkipBuildOutputAndHiddenFiles() throws IOException {
    for (String file :
        List.of("shop/team.YAML", "shop/target/classes/team.yaml", "shop/._team.yaml")) {
      write(file, HEADER);
    }
    assertEquals(
        List.of("../shop/team.YAML"),
        compile("include: ..\\**\\*.yaml").orElseThrow().teamFiles().stream()
            .map(TeamFile::name)
            .toList());
  }

  private void assertRejected(String kafkaYamlEnd, String... messages) throws IOException {
    assertTrue(compile(kafkaYamlEnd).isEmpty());
    for (String message : messages) {
      assertTrue(output().contains(message), this::output);
    }
  }

  private String output() {
    return findings.sorted().stream()
        .map(finding -> finding + " " + finding.help())
        .collect(Collectors.joining("\n"));
  }

  private Optional<Compilation> compile(String kafkaYamlEnd) throws IOException {
    Path file = write("platform/kafka.yaml", CLUSTER + kafkaYamlEnd);
    findings = new Findings();
    return KafkaCompiler.compile(file.getParent(), file, findings);
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve("repository").resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
