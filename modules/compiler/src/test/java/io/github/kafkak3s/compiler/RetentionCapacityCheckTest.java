package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.DiskDemand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the check that compares the retention limits of declared topics with the available disk
 * space, using three 10Gi volumes.
 */
class RetentionCapacityCheckTest {
  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {} | {a: {partitions: 5, config: {retention.bytes: 2147483648}}} | KK3105 error | 11080
      {} | {a: {partitions: 5, config: {retention.bytes: 2097152000}}} | KK6002 warning | 10840
      {} | {a: {config: {retention.bytes: 1073741824}}, b: {partitions: 6}} | KK6002 warning | 11336
      {log.retention.bytes: 1073741824} | {a: {partitions: 5}, b: {partitions: 4}} | KK6002 warning | 10568
      {} | {a: {config: {retention.bytes: -1}}} | KK6002 warning | no size limit
      """)
  void reportsTotalWhenRetentionExceedsDisk(
      String config, String topics, String rule, String expectedMessage) throws IOException {
    List<Finding> found = compileAndGetFindings(config, topics);
    assertEquals(
        List.of(rule),
        found.stream()
            .map(each -> each.rule().id() + " " + each.severity().label())
            .toList());
    assertTrue(found.get(0).message().contains(expectedMessage), found.get(0).message());
  }

  @Test
  void suggestedLimitsFitOnDisk() throws IOException {
    String help = compileAndGetFindings(
            "{}", "{a: {partitions: 5, config: {retention.bytes: 2147483648}}}")
        .get(0)
        .help();
    String limits = help.replaceFirst("set (\\S+)=(\\d+) and (\\S+)=(\\d+) .*", "$1: $2, $3: $4");
    assertEquals(
        List.of(), compileAndGetFindings("{}", "{a: {partitions: 5, config: {" + limits + "}}}"));
  }

  @ParameterizedTest
  @CsvSource({"3, 20", "60, 1", "1, 100"})
  void largeTopicGetsTheSpaceThatSmallTopicsLeave(int topics, int partitions) throws IOException {
    String small = repeat(
        topics,
        "{partitions: %s, config: {retention.bytes: 16777216, segment.bytes: 8388608}}"
            .formatted(partitions));
    String help = compileAndGetFindings("{}", "{orders: {partitions: 6}, " + small + "}")
        .get(0)
        .help();
    String limits = help.replaceFirst("set (\\S+)=(\\d+) and (\\S+)=(\\d+) .*", "$1: $2, $3: $4");
    assertTrue(Long.parseLong(limits.split("[ ,]")[1]) > 800L << 20, help);
    assertTrue(help.endsWith(DiskDemand.DELETION_WARNING), help);
    assertEquals(
        List.of(),
        compileAndGetFindings(
            "{}", "{orders: {partitions: 6, config: {" + limits + "}}, " + small + "}"));
  }

  @ParameterizedTest
  @CsvSource({"300, {}", "3000, {partitions: 3}", "300, {config: {retention.bytes: 1Gi}}"})
  void advisesNoTinyLimitForManyTopics(int topics, String spec) throws IOException {
    String help = compileAndGetFindings(
            "{log.retention.bytes: 1073741824}", "{" + repeat(topics, spec) + "}")
        .get(0)
        .help();
    assertTrue(help.startsWith(DiskDemand.INDIVIDUAL_LIMITS_HELP), help);
  }

  private static String repeat(int topics, String spec) {
    return IntStream.range(0, topics)
        .mapToObj(i -> "t" + i + ": " + spec)
        .collect(Collectors.joining(", "));
  }

  @Test
  void doesNotReportDefaultRetentionLimit() throws IOException {
    assertEquals(List.of(), compileAndGetFindings("{}", "{a: {partitions: 12}}"));
  }

  private List<Finding> compileAndGetFindings(String config, String topics) throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools:
            kafka: {replicas: 3, storage: {size: 10Gi}}
          config: %s
          topics: %s
        """.formatted(config, topics));
    Findings findings = new Findings();
    KafkaCompiler.compile(directory, file, findings);
    return findings.sorted();
  }
}
