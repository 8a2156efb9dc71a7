package io.github.kafkak3s.node.evidence;

import static io.github.kafkak3s.node.evidence.ClusterHistory.NEVER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaReportTest {
  private static final Durability DEFAULTS = new Durability(true, 2);

  private static ReplicaReport report(long offset, State... states) {
    Map<String, State> replicas = new HashMap<>();
    IntStream.range(0, states.length).forEach(i -> replicas.put("orders-" + i, states[i]));
    return ReplicaReport.parse(ReplicaReport.of(offset, DEFAULTS, replicas).text())
        .orElseThrow();
  }

  private static List<Long> lastInSync(BrokerHistory broker) {
    return IntStream.range(0, 3)
        .mapToObj(i -> broker.lastInSync(new TopicPartition("orders", i)))
        .toList();
  }

  @Test
  void keepsItsStoredFormat() {
    assertEquals("7 true 2 in_sync", report(7).text());
    assertEquals("7 true 2 lagging", report(7, State.LAGGING, State.LAGGING).text());
    assertEquals(
        "7 true 2 in_sync orders-1=lagging orders-2=new",
        report(7, State.IN_SYNC, State.LAGGING, State.NEW).text());
  }

  @Test
  void showsOldDiskOnlyForDirectoryThatItHasStamped() {
    String text = report(7, State.IN_SYNC, State.NEW).withStamps(Set.of(0, 2)).text();
    ReplicaReport parsed = ReplicaReport.parse(text).orElseThrow();

    assertEquals("7 true 2 in_sync orders-1=new stamps:0,2", text);
    assertEquals(Map.of("orders-1", State.NEW), parsed.exceptions());
    assertTrue(parsed.showsOldDisk(2, 6));
    assertFalse(parsed.showsOldDisk(2, 7));
    assertFalse(parsed.showsOldDisk(1, 6));
    assertFalse(report(7).showsOldDisk(0, -1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7", "-1 true 2 in_sync", "7 yes 2 in_sync"})
  void ignoresOtherText(String text) {
    assertEquals(Optional.empty(), ReplicaReport.parse(text));
  }

  @Test
  void understatesStatesToFitIntoClientId() {
    Map<String, State> replicas = new HashMap<>();
    IntStream.range(0, 9_000)
        .forEach(i -> replicas.put("t-" + i, i % 2 == 0 ? State.IN_SYNC : State.LAGGING));
    replicas.put("added-0", State.NEW);
    String text = ReplicaReport.of(7, DEFAULTS, replicas).text();

    assertEquals("7 true 2 lagging added-0=new", text);
    replicas.keySet().removeIf(name -> name.length() > "t-999".length());
    text = ReplicaReport.of(7, DEFAULTS, replicas).text();
    assertTrue(text.startsWith("7 true 2 in_sync t-1=lagging"), text);
    assertTrue(URLEncoder.encode(text, UTF_8).length() < Short.MAX_VALUE);
  }

  @Test
  void stateOfOneReplicaDoesNotAffectOthers() {
    BrokerHistory broker = new BrokerHistory(0);
    broker.add(report(1, State.IN_SYNC, State.IN_SYNC, State.IN_SYNC));
    broker.add(report(2, State.IN_SYNC, State.LAGGING, State.NEW));
    assertEquals(List.of(2L, 1L, NEVER), lastInSync(broker));

    broker.add(report(3, State.LAGGING, State.LAGGING, State.LAGGING));
    assertEquals(List.of(2L, 1L, NEVER), lastInSync(broker));

    broker.add(report(4, State.NEW, State.NEW, State.NEW));
    assertEquals(List.of(NEVER, NEVER, NEVER), lastInSync(broker));
  }

  @Test
  void ignoresLateReportOfEarlierRun() {
    BrokerHistory broker = new BrokerHistory(0);
    broker.startRun(5);
    broker.add(report(4, State.IN_SYNC));

    assertEquals(List.of(NEVER, NEVER, NEVER), lastInSync(broker));
  }

  @Test
  void replicaIsNewUntilItsDirectoryHasBeenInSync(@TempDir Path disks) throws IOException {
    InSyncMarkers markers = new InSyncMarkers(List.of(disks.resolve("a"), disks.resolve("b")));
    TopicPartition partition = new TopicPartition("orders", 0);
    assertEquals(State.NEW, markers.update(partition, true));

    Path directory = Files.createDirectories(disks.resolve("b/orders-0"));
    assertEquals(State.NEW, markers.update(partition, false));
    assertEquals(State.IN_SYNC, markers.update(partition, true));
    assertEquals(State.LAGGING, markers.update(partition, false));

    Files.delete(directory.resolve(InSyncMarkers.FILE_NAME));
    assertEquals(State.NEW, markers.update(partition, false));
  }
}
