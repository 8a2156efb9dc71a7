package io.github.kafkak3s.manifests.provisioner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class StateFileTest {
  @Test
  void ignoresCommentsBlankLinesAndUnknownOrIncompleteLines() {
    StateFile file = StateFile.parse("# topic a\n\ntopics b\ntopic\n  topic \t c  absent\r\n");
    assertEquals(
        List.of("topic c absent"), file.lines().stream().map(StateLine::text).toList());
    assertEquals(5, file.lines().get(0).location().line());
  }

  @Test
  void findsLinesByKindAndName() {
    StateFile file = StateFile.parse(
        "default min.insync.replicas=2\ntopic absent replicas=3 partitions=x\nuser shop absent\n");
    assertTrue(file.has(Kind.DEFAULT, "min.insync.replicas"));
    assertFalse(file.has(Kind.TOPIC, "shop"));
    assertTrue(file.find(Kind.USER, "shop").orElseThrow().isAbsent());
    StateLine topic = file.find(Kind.TOPIC, "absent").orElseThrow();
    assertFalse(topic.isAbsent());
    assertEquals(Map.of("replicas", "3", "partitions", "x"), topic.settings());
    assertEquals(OptionalInt.of(3), topic.number(StateLine.REPLICAS));
    assertEquals(OptionalInt.empty(), topic.number(StateLine.PARTITIONS));
  }
}
