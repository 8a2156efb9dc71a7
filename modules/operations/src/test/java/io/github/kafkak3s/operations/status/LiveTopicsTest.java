package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.operations.status.SimulatedStates.problemsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the advice on the replicas and the segment sizes of live topics. */
class LiveTopicsTest {
  private static final long GIB = 1L << 30;
  private static final String LARGE_SEGMENTS = "segment.bytes: 1073741824";

  /** A bundle whose brokers have Kafka's own segment size. */
  private static final String OLDER_BUNDLE = "provisioning-deployment";

  private static String topic(String name, String replicas, int minIsr, String config) {
    return "{name: %s, minIsr: %s, config: {%s}, partitions: [{id: 0, leader: 0, replicas: [%4$s], isr: [%4$s]}]}"
        .formatted(name, minIsr, config, replicas);
  }

  private static String state(String logDirs, String... topics) {
    return "inspect: {quorum: {leader: 0, voters: [0, 1, 2]}, logDirs: [%s], topics: [%s]}"
        .formatted(logDirs, String.join(", ", topics));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      smallest | changelog | 0     | 1 | KK3503
      smallest | changelog | 0     | 2 | KK3503
      smallest | changelog | 0,1   | 2 | KK3501
      smallest | changelog | 0,1,2 | 3 | KK3501
      smallest | changelog | 0,1,2 | 2 | ''
      smallest | changelog | 0,1   | 1 | ''
      smallest | __own     | 0     | 1 | KK3503
      single   | changelog | 0     | 1 | ''
      """)
  void warnsIfUndeclaredTopicCannotSurviveARestart(
      String bundle, String name, String replicas, int minIsr, String rule) throws Exception {
    assertEquals(
        rule,
        problemsOf(bundle, state("", topic(name, replicas, minIsr, ""))).stream()
            .filter(each -> !each.isInfo() && each.cause().contains(name))
            .map(Problem::rule)
            .collect(Collectors.joining()));
  }

  /** Returns the notice for a broker with twelve replicas of the topic {@code big}. */
  private static Optional<Problem> notice(long replicaBytes, long diskBytes, String... topics)
      throws Exception {
    String replicas = IntStream.range(0, 12)
        .mapToObj(id -> "big-" + id + ": " + replicaBytes)
        .collect(Collectors.joining(", "));
    String disks = "{broker: 0, disks: [{totalBytes: %s, usableBytes: %s, replicas: {%s}}]}"
        .formatted(diskBytes, diskBytes / 2, replicas);
    return problemsOf(OLDER_BUNDLE, state(disks, topics)).stream()
        .filter(each -> each.cause().startsWith("Smaller segments"))
        .findFirst();
  }

  private static String big(String config) {
    return topic("big", "0,1,2", 2, config);
  }

  @Test
  void suggestsSmallerDefaultSegments() throws Exception {
    Problem notice = notice(2 * GIB, 50 * GIB, big("")).orElseThrow();
    assertTrue(notice.isInfo() && notice.hasTrait(Trait.NOTICE));
    assertTrue(
        notice
            .evidence()
            .get(0)
            .endsWith("up to 12.0 GiB. At 40 MB/s, that takes 5 min instead of 40 s"),
        notice::toString);
    assertTrue(notice.help().contains("\"log.segment.bytes: 128Mi\" in spec.config"), notice::help);
  }

  @Test
  void suggestsLargerSegmentsOnLargeDisk() throws Exception {
    String help = notice(2 * GIB, 1000 * GIB, big("")).orElseThrow().help();
    assertTrue(help.contains("log.segment.bytes: 256Mi"), help);
  }

  @Test
  void editsTopicThatHasItsOwnSize() throws Exception {
    assertEditsOnlyTopic(notice(2 * GIB, 50 * GIB, big(LARGE_SEGMENTS)).orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"max.message.bytes: 200000000", "remote.storage.enable: true"})
  void leavesTopicsAloneThatNeedLargeSegments(String config) throws Exception {
    assertEquals(Optional.empty(), notice(2 * GIB, 50 * GIB, big(config)));
    assertEditsOnlyTopic(
        notice(2 * GIB, 50 * GIB, big(""), topic("scans", "0,1,2", 2, config)).orElseThrow());
  }

  private static void assertEditsOnlyTopic(Problem notice) {
    assertTrue(
        notice.help().contains("--topic big --add-config segment.bytes=134217728"), notice::help);
    assertFalse(notice.help().contains("log.segment.bytes"), notice::help);
  }

  @Test
  void givesNoNoticeIfLittleWouldBeSaved() throws Exception {
    assertEquals(Optional.empty(), notice(GIB / 4, 50 * GIB, big("")));
    assertEquals(Optional.empty(), notice(2 * GIB, 50 * GIB, big("segment.bytes: 134217728")));
    assertEquals(Optional.empty(), notice(2 * GIB, 4000 * GIB, big("")));
  }
}
