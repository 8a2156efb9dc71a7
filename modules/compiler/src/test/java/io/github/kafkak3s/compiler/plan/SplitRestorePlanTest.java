package io.github.kafkak3s.compiler.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SplitRestorePlanTest {
  private static final String CLUSTER = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
        backup: {repository: 's3:https://s3.example.com/backups'}
      """;

  @Test
  void listsTopicsOfAllConfigMaps() throws IOException {
    List<String> topics =
        IntStream.range(100, 700).mapToObj(i -> "t".repeat(200) + i).toList();
    String restore = "  restore: {before: 2026-12-24T09:00:00Z, topics: {%s: {}}}"
        .formatted(String.join(": {}, ", topics));

    List<String> listed = new PlannedProject(CLUSTER)
        .commit(CLUSTER + restore).changes().stream()
            .flatMap(change -> change.details().stream())
            .filter(detail -> detail.property().equals("topics"))
            .flatMap(detail -> detail.after().stream())
            .toList();

    assertEquals(List.of(String.join(", ", topics)), listed);
  }
}
