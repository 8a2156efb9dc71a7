package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that other spellings of a value compile to the same bundle as its canonical form. */
class TypedValuesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        nodePools:
          kafka:
            replicas: 3
            storage: {size: 10Gi}
      """;

  @TempDir
  private Path directory;

  /** In each case, a semicolon stands for a line break. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      topics: [orders, audit]                   | topics: {orders: {}, audit: {}}
      topics:;  orders:;  audit:                | topics: {orders: {}, audit: {}}
      users: [shop]                             | users: {shop: {}}
      users: {shop: {reads: orders}}            | users: {shop: {reads: [orders]}}
      users:;  shop:;    reads: orders, audit.* | users: {shop: {reads: [orders, audit.*]}}
      image: {pullSecrets: registry}            | image: {pullSecrets: [registry]}
      config: {log.retention.hours: 2w}         | config: {log.retention.hours: 336}
      config: {offsets.retention.minutes: 1 d}  | config: {offsets.retention.minutes: 1440}
      config: {log.roll.ms: PT1H}               | config: {log.roll.ms: 3600000}
      topics: {a: {config: {retention.ms: 7d}}} | topics: {a: {config: {retention.ms: 604800000}}}
      topics: {a: {config: {segment.ms: 10m}}}  | topics: {a: {config: {segment.ms: 600000}}}
      """)
  void specFieldCompilesLikeCanonicalForm(String typed, String canonical) throws IOException {
    assertEquals(bundlesOf(indent(canonical, 2)), bundlesOf(indent(typed, 2)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      roles: controller, broker | roles: [controller, broker]
      terminationGracePeriodSeconds: 3m | terminationGracePeriodSeconds: 180
      jvmOptions: -Da=b         | jvmOptions: [-Da=b]
      tolerations: [{key: a, effect: NoExecute, tolerationSeconds: 5m}] \
        | tolerations: [{key: a, effect: NoExecute, tolerationSeconds: 300}]
      """)
  void poolFieldCompilesLikeCanonicalForm(String typed, String canonical) throws IOException {
    assertEquals(bundlesOf(indent(canonical, 6)), bundlesOf(indent(typed, 6)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      every: 2h              | every: 120m
      every: 2h              | every: PT2H
      keep: 21d              | keep: 3w
      exclude: [cache]       | exclude: cache
      topics: {orders: {}}   | topics: [orders]
      topics: {orders: {}}   | topics: {orders: }
      2026-12-24T09:00:00Z   | 2026-12-24 10:00 +0100
      """)
  void backupFieldCompilesLikeCanonicalForm(String canonical, String typed) throws IOException {
    String lines = """
        backup:
          repository: s3:https://s3.example.com/backups
          every: 2h
          keep: 21d
          exclude: [cache]
        restore:
          before: 2026-12-24T09:00:00Z
          topics: {orders: {}}
        """.indent(2);
    assertTrue(lines.contains(canonical));
    assertEquals(bundlesOf(lines), bundlesOf(lines.replace(canonical, typed)));
  }

  @Test
  void environmentIsMergedIntoListOfNames() throws IOException {
    String environments = "environments: {dev: {spec: {topics: {audit: {partitions: 2}}}}}\n";
    assertEquals(
        bundlesOf("  topics: {orders: {}, audit: {}}\n" + environments),
        bundlesOf("  topics: [orders, audit]\n" + environments));
  }

  @Test
  void keepsDurationInPropertyOfPlugin() throws IOException {
    String bundles =
        bundlesOf("  config: {rsm.config.fetch.chunk.cache.retention.ms: 7d}\n").toString();
    assertTrue(bundles.contains("rsm.config.fetch.chunk.cache.retention.ms=7d"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      2 | topics: {a: {config: {retention.ms: 6m}}}       | could mean minutes or months
      2 | topics: {a: {config: {retention.ms: 6 months}}} | has no fixed length
      2 | config: {log.retention.hours: 90min}            | is not a whole number of hours
      6 | jvmOptions: -Da=b,-Dc=d                         | if the comma separates items
      2 | topics: orders                                  | must be a map of names
      0 | environments: {dev: {spec: {topics: {a: }}}}    | "a" is ignored
      """)
  void reportsCauseOfAmbiguousValue(int indent, String typed, String cause) throws IOException {
    Findings findings = new Findings();
    compile(indent(typed, indent), findings);
    assertEquals(1, findings.sorted().size(), findings.sorted()::toString);
    Finding finding = findings.sorted().get(0);
    assertTrue((finding.message() + finding.help()).contains(cause), finding::toString);
  }

  private static String indent(String lines, int spaces) {
    return lines.replace(';', '\n').indent(spaces);
  }

  private List<Map<String, String>> bundlesOf(String addedLines) throws IOException {
    Findings findings = new Findings();
    return compile(addedLines, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted().toString()))
        .bundles()
        .stream()
        .<Map<String, String>>map(Bundle::files)
        .toList();
  }

  private Optional<Compilation> compile(String addedLines, Findings findings) throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), KAFKA_YAML + addedLines);
    return KafkaCompiler.compile(directory, file, findings);
  }
}
