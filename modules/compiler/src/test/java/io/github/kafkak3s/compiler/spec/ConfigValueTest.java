package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sizes, counts and lists in the spellings that people type. */
class ConfigValueTest {
  private static final String CLUSTER = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: bus}
      spec:
        version: 4.3.1
        tls: {secret: bus-tls}
        authentication: scram-sha-512
        nodePools:
          bus:
            replicas: 3
            storage: {size: 100Gi}
      """;
  private static final Map<String, String> SECTIONS = Map.of(
      "pool", "      %s",
      "broker", "  config:\n    %s",
      "topic", "  topics: {orders: {%s}}",
      "config", "  topics: {orders: {config: {%s}}}",
      "user", "  users: {shop: {%s}}",
      "quota", "  users: {shop: {quotas: {%s}}}",
      "override", "environments: {dev: {spec: {topics: {orders: {config: {%s}}}}}}");

  private final Findings findings = new Findings();

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      config | retention.bytes | 1Gi | 1073741824
      config | retention.bytes | 1.5 gib | 1610612736
      config | retention.bytes | 1G | 1000000000
      config | retention.bytes | 1e9 | 1000000000
      config | retention.bytes | Unlimited | -1
      config | retention.bytes | 10B | 10
      config | max.message.bytes | 5MiB | 5242880
      config | retention.ms | 604_800_000 | 604800000
      config | retention.ms | forever | -1
      config | retention.ms | 7ms | 7
      config | flush.messages | 10 000 | 10000
      broker | log.retention.ms | 604,800,000 | 604800000
      broker | log.retention.hours | forever | -1
      broker | log.cleaner.dedupe.buffer.size | 64Mi | 67108864
      broker | log.cleaner.io.max.bytes.per.second | 1Mi/s | 1048576
      quota | producer_byte_rate | 10Mi | 10485760
      quota | consumer_byte_rate | 10 MiB/s | 10485760
      quota | request_percentage | 50% | 50
      topic | partitions | 1_000 | 1000
      pool | heap | 512Mi | 512m
      pool | resources | {limits: {memory: 2 GiB}} | {limits: {memory: 2Gi}}
      """)
  void compilesToSameBundleAsPlainValue(String section, String name, String typed, String plain) {
    Optional<Map<String, String>> bundle = compile(section, name + ": " + typed);

    assertEquals(
        List.of(),
        findings.sorted().stream()
            .filter(each -> each.rule().equals(WRONG_TYPE))
            .toList());
    assertEquals(compile(section, name + ": " + plain).orElseThrow(), bundle.orElseThrow());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      config | retention.bytes: 1GB | 1Gi for 1073741824 bytes, or 1G for 1000000000
      config | segment.bytes: 512m | 512Mi for
      config | retention.bytes: 7d | a size such as
      config | retention.ms: never | -1
      config | delete.retention.ms: forever | forever
      config | max.message.bytes: 4Gi | 4294967296
      config | cleanup.policy: compact,delete | [compact, delete]
      override | cleanup.policy: compact, delete | [compact, delete]
      override | retention.ms: 604,800,000 | ends at the comma
      user | reads: orders, billing.* | [orders, billing.*]
      broker | log.retention.hours: 1,500 | 1,500
      broker | group.max.size: 1Ki | without a unit
      quota | producer_byte_rate: 10 KB/s | or 10k for 10000
      quota | producer_byte_rate: 2Gi | below 2Gi
      quota | request_percentage: 1Ki | a positive integer
      """)
  void rejectsAmbiguousValueWithCause(String section, String entry, String cause) {
    assertTrue(compile(section, entry).isEmpty());
    assertReported(cause);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      config | retention.ms: 7 | 7 milliseconds
      config | retention.ms: 604800 | as in 7d
      config | retention.bytes: 10 | 10 bytes
      broker | log.retention.ms: 168 | 168 milliseconds
      quota | producer_byte_rate: 5 | as in 5Mi
      """)
  void warnsIfUnitSeemsMissing(String section, String entry, String warning) {
    assertTrue(compile(section, entry).isPresent());
    assertReported(warning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"log.cleaner.io.max.bytes.per.second: 1.0E8", "rsm.config.cache.bytes: 1Gi"})
  void keepsValueThatKafkaOrPluginParsesItself(String entry) {
    assertTrue(
        compile("broker", entry).orElseThrow().toString().contains(entry.replace(": ", "=")));
  }

  @Test
  void emptyValueAfterCommaStillRemovesProperty() {
    assertTrue(compile("override", "cleanup.policy: compact, retention.ms: ").isPresent());
  }

  private void assertReported(String text) {
    String output = findings.sorted().stream()
        .map(each -> each.message() + " " + each.help())
        .toList()
        .toString();
    assertTrue(output.contains(text), output);
  }

  private Optional<Map<String, String>> compile(String section, String entry) {
    Path base = Path.of("").toAbsolutePath();
    String text = CLUSTER + SECTIONS.get(section).formatted(entry);
    return KafkaCompiler.compile(
            new SourceFiles(base, base.resolve("kafka.yaml"), text),
            CommittedBundles.NONE,
            CompileOptions.NONE,
            findings)
        .map(compilation -> compilation.bundles().get(0).files());
  }
}
