package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskSpaceNoticeTest extends EmbeddedBuildCases {
  private static final String WARNING = "Full disks stop all writes";
  private static final String EXCESS = "the topics can grow to";
  private static final String SIDE_EFFECT = "That restarts the brokers";

  @ParameterizedTest
  @ValueSource(strings = {"[a, b, c, d, e, f, g]", "{a: {partitions: 12}}"})
  void warnsOncePerBuildAndMentionsRestartsOnlyForExistingCluster(String topics) throws Exception {
    copyProject("lint");
    Files.writeString(
        directory.resolve("kafka.yaml"), read("kafka.yaml") + "  topics: " + topics + "\n");
    assertEquals(
        1,
        mvn("kafka-k3s:generate kafka-k3s:check kafka-k3s:lint")
            .passed()
            .omits(SIDE_EFFECT)
            .count(WARNING));
    assertEquals(
        1, mvn("kafka-k3s:lint kafka-k3s:check").passed().prints(SIDE_EFFECT).count(WARNING));
  }

  @Test
  void planListsOnlyAGrowingExcessAndLintCountsIt() throws Exception {
    copyProject("lint");
    String base = read("kafka.yaml");
    assertFalse(planAfter(base + "  topics: [a]\n").contains(EXCESS));
    assertTrue(planAfter(base + "  topics: [a, b, c, d, e, f, g]\n").contains(EXCESS));

    mvn("kafka-k3s:lint -Dkafka-k3s.failOn=warning").passed().prints("0 warnings, 1 info");
    assertTrue(read("target/kafka-k3s/lint.sarif").contains(EXCESS));

    assertTrue(planAfter(base + "  topics: [a, b, c, d, e, f, g, h]\n").contains(EXCESS));
    String compacted = "  topics: {a: {}, b: {}, c: {}, d: {}, e: {}, f: {}, g: {}, h: {},"
        + " i: {config: {cleanup.policy: compact}}";
    assertFalse(planAfter(base + compacted + "}\n").contains(EXCESS));
    String off = "  lint: {rules: {KK6002: {severity: off, reason: small topics}}}\n";
    assertFalse(planAfter(base + compacted + ", j: {}}\n" + off).contains(EXCESS));
  }

  private String planAfter(String kafkaYaml) throws Exception {
    Files.writeString(directory.resolve("kafka.yaml"), kafkaYaml);
    mvn("kafka-k3s:generate").passed();
    return read("target/kafka-k3s/plan.md");
  }
}
