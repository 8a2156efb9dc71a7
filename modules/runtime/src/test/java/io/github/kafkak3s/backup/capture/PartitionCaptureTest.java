package io.github.kafkak3s.backup.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionCaptureTest {
  @ParameterizedTest
  @CsvSource({
    "2147483647:0, {}",
    "2147483647:2, {min.insync.replicas=2}",
    "0:1, {min.insync.replicas=1}"
  })
  void savesMinInSyncReplicasWithoutTheMoversCap(String throttledReplicas, String expected) {
    Config config = new Config(List.of(
        override("min.insync.replicas", "1"),
        override("leader.replication.throttled.replicas", throttledReplicas)));
    assertEquals(expected, PartitionCapture.topicLevelOverrides(config).toString());
  }

  private static ConfigEntry override(String name, String value) {
    return new ConfigEntry(
        name,
        value,
        ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG,
        false,
        false,
        List.of(),
        ConfigEntry.ConfigType.STRING,
        "");
  }
}
