package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskSpaceNoticeTest extends EmbeddedBuildCases {
  private static final String WARNING = "Full disks stop all writes";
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
}
