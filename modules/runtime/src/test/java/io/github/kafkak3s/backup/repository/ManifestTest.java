package io.github.kafkak3s.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.backup.job.BackupException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class ManifestTest {
  /**
   * A backup manifest in format version 1. Do not edit this text, because existing backups use this
   * format and must stay readable.
   */
  private static final String VERSION_1 = """
      format=1
      topic/orders/id=q3mBf0RzTkSVh7nXw2LdYA
      topic/orders/partitions=2
      topic/orders/replicas=3
      topic/orders/config/cleanup.policy=compact
      topic/orders/1/parent=/links/topics/orders
      topic/orders/1/start=5
      topic/orders/1/end=70
      topic/orders/1/bytes=4096
      topic/orders/1/group/billing=42 some metadata
      """;

  @Test
  void readsVersionOne() throws IOException {
    Manifest.Topic topic = Manifest.parse(VERSION_1).topic("orders").orElseThrow();
    assertEquals(
        List.of("q3mBf0RzTkSVh7nXw2LdYA", 2, 3, Map.of("cleanup.policy", "compact")),
        List.of(topic.id(), topic.partitionCount(), topic.replicationFactor(), topic.config()));
    assertEquals(Optional.empty(), topic.partition(0));
    Manifest.Partition saved = topic.partition(1).orElseThrow();
    assertEquals(
        List.of("/links/topics/orders", 5L, 70L, 4096L),
        List.of(
            saved.parentDirectory(), saved.startOffset(), saved.endOffset(), saved.sizeInBytes()));
    assertEquals(
        Map.of("billing", new OffsetAndMetadata(42, "some metadata")),
        topic.position(1).orElseThrow().groupOffsets);
    assertEquals(Optional.empty(), topic.position(0));
  }

  @Test
  void ignoresTieredStorageMetadataThatFirstReleaseSaved() throws IOException {
    Manifest manifest = Manifest.parse(VERSION_1 + "topic/__remote_log_metadata/id=other\n");
    assertEquals(Set.of("orders"), manifest.topicNames());
  }

  @Test
  void refusesNewerVersion() {
    String newer = VERSION_1.replace("format=1", "format=2");
    String message =
        assertThrows(BackupException.class, () -> Manifest.parse(newer)).getMessage();
    assertTrue(message.contains("Upgrade the plugin"), message);
  }

  @Test
  void preservesUnusualGroupNamesAndMetadata() throws IOException {
    Map<String, OffsetAndMetadata> offsets = Map.of(
        "a/b = c:d", new OffsetAndMetadata(1, ""),
        "#größe\n", new OffsetAndMetadata(2, " two\nlines \\"),
        "", new OffsetAndMetadata(3, "€"));
    Manifest manifest = new Manifest();
    manifest.addTopic("a.b", "other", 1, 1, Map.of());
    manifest
        .addTopic("a", "id", 1, 1, Map.of())
        .addPosition(0, new Manifest.Position(0, 9, offsets));
    Manifest read = Manifest.parse(manifest.toPropertiesText());
    assertEquals(Set.of("a", "a.b"), read.topicNames());
    assertEquals(offsets, read.topic("a").orElseThrow().position(0).orElseThrow().groupOffsets);
  }

  @Test
  void sizeLimitDeletesOnlyWholeSegments() {
    Manifest.Partition partition =
        new Manifest().addTopic("orders", "id", 1, 1, Map.of()).addPartition(0, "/", 0, 9, 300, 3);
    assertTrue(partition.losesSegmentAt(299));
    assertFalse(partition.losesSegmentAt(300));
    partition.setFirstSegmentBytes(100);
    assertTrue(partition.losesSegmentAt(200));
    assertFalse(partition.losesSegmentAt(201));
  }
}
