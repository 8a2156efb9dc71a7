package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.tasks.lint.FixTask;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Tests that naming things after the plugin's own terms changes no finding and no line number. */
class NamesDoNotAffectFindingsTest {
  private static final List<String> TERMS =
      List.of("provision", "backup", "restore", "config", "compact", "delete", "restarter");
  private static final List<String> RESERVED_POOL_NAMES =
      List.of("provision", "backup", "restore", "config");
  private static final List<String> NEUTRAL_NAMES = List.of("shop", "main", "orders", "web");
  private static final List<String> NAME_FORMS = List.of("%s", "device-%s", "%s-eu", "a-%sing");

  /**
   * A cluster with findings in several sections. The arguments name the cluster, pool, topic and
   * user.
   */
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: %1$s}
      spec:
        version: 4.3.1
        config:
          unclean.leader.election.enable: true
          min.insync.replicas: 1
        nodePools:
          voters:
            roles: [controller]
            replicas: 4
            firstNodeId: 0
            storage: {size: 2Gi}
          %2$s:
            roles: [broker]
            replicas: 3
            firstNodeId: 10
            storage: {size: 10Gi}
            terminationGracePeriodSeconds: 5
            config:
              log.retention.bytes: -1
        restarter: true
        metrics: {}
        tls: {certManager: {issuer: ca}}
        authentication: scram-sha-512
        topics:
          %3$s: {partitions: 3, config: {retention.bytes: -1}}
        users:
          %4$s: {reads: [%3$s]}
        backup: {repository: "s3:https://s3.example.org/kafka", secret: s3}
        restore:
          before: 2026-12-24T10:00:00Z
          topics: {%3$s: {}}
      """;

  @TempDir
  Path directory;

  @TestFactory
  Stream<DynamicTest> findingsAndLinesEqualThoseOfNeutralNames() {
    List<String> expected = findings(NEUTRAL_NAMES);
    assertTrue(
        expected.containsAll(
            List.of("KK3014 ERROR 7", "KK7004 WARNING 20", "KK6002 INFO 22", "KK6002 WARNING 28")),
        expected::toString);
    return namings().stream()
        .filter(names -> !RESERVED_POOL_NAMES.contains(names.get(1)))
        .map(names -> DynamicTest.dynamicTest(
            names.toString(), () -> assertEquals(expected, findings(names))));
  }

  @Test
  void rejectsReservedPoolNames() {
    for (String pool : RESERVED_POOL_NAMES) {
      List<String> findings = findings(List.of("shop", pool, "orders", "web"));
      assertTrue(findings.stream().anyMatch(each -> each.startsWith("KK0006 ERROR")), pool);
    }
  }

  /** Returns each term in each position, followed by random names that contain the terms. */
  private static List<List<String>> namings() {
    List<List<String>> namings = new ArrayList<>();
    for (String term : TERMS) {
      for (int position = 0; position < NEUTRAL_NAMES.size(); position++) {
        List<String> names = new ArrayList<>(NEUTRAL_NAMES);
        names.set(position, term);
        namings.add(names);
      }
    }
    Random random = new Random(1);
    for (int i = 0; i < 20; i++) {
      namings.add(Stream.generate(() -> pick(NAME_FORMS, random).formatted(pick(TERMS, random)))
          .limit(NEUTRAL_NAMES.size())
          .toList());
    }
    return namings;
  }

  private static String pick(List<String> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private List<String> findings(List<String> names) {
    LintOptions options =
        LintOptions.withoutReports(Optional.empty(), Optional.empty(), Optional.empty());
    Path file = directory.resolve("kafka.yaml");
    String text = KAFKA_YAML.formatted(names.toArray());
    Findings findings = new Findings();
    if (KafkaCompiler.compile(
            new SourceFiles(directory, file, text),
            CommittedBundles.NONE,
            CompileOptions.NONE,
            findings)
        .isPresent()) {
      FixTask.createLinter(
              new ProjectPaths(directory, directory),
              options,
              file,
              Project.DEFAULT_OUTPUT_DIRECTORY)
          .apply(text)
          .findings()
          .forEach(findings::add);
    }
    return findings.sorted().stream()
        .map(each -> each.rule().id() + " " + each.severity().name() + " "
            + each.location().line())
        .sorted()
        .toList();
  }
}
