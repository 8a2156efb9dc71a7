package io.github.kafkak3s.program.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.program.state.DesiredState.Item;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesiredStateTest {
  @Test
  void isIncompleteIfPartsAreMissingOrFromDifferentCommits() {
    assertTrue(new DesiredState(List.of("user shop")).isComplete());
    assertTrue(new DesiredState(List.of("part abc 2", "part abc 2")).isComplete());
    assertFalse(new DesiredState(List.of("part abc 2")).isComplete());
    assertFalse(new DesiredState(List.of("part abc 2", "part def 2")).isComplete());
  }

  @Test
  void ignoresCommentsEmptyLinesAndUnknownKinds() {
    DesiredState state = new DesiredState(List.of(
        "topic second",
        "#topic orders absent",
        "  # topic orders absent",
        "",
        " \t",
        "topics orders absent",
        "future",
        "  topic \t first  partitions=2 "));
    assertEquals(List.of("topic second", "topic first partitions=2"), topicLines(state));
  }

  /** The provisioner deletes an absent topic, so no other line may count as absent. */
  @ParameterizedTest
  @CsvSource({
    "topic orders absent, true",
    "topic absent absent, true",
    "topic orders, false",
    "topic absent, false",
    "topic absent partitions=1, false",
    "topic orders absent=false, false",
    "topic orders cleanup.policy=absent, false"
  })
  void treatsItemAsAbsentOnlyIfThatKeywordFollowsItsName(String line, boolean isAbsent) {
    assertEquals(isAbsent, parse("topic", line).isAbsent());
  }

  @Test
  void splitsOptionsAtTheFirstEqualsSign() {
    assertEquals(
        Map.of("empty", "", "list", "a,b", "nested", "c=d"),
        parse("user", "user name=odd empty= list=a,b nested=c=d flag =nameless").options());
  }

  /** Comparisons remove entries from the options, and run again after a failure. */
  @Test
  void keepsOptionsWhenCallerChangesTheReturnedMap() {
    Item topic = parse("topic", "topic orders replicas=3");
    topic.options().clear();
    assertEquals(Map.of("replicas", "3"), topic.options());
  }

  @Test
  void usesDefaultOnlyForMissingToken() {
    assertEquals("*", parse("deny", "deny shop read topic orders").token(5, "*"));
    assertEquals("::1", parse("deny", "deny shop read topic orders ::1").token(5, "*"));
  }

  @Test
  void mergesOptionsOfAllLinesOfOneKind() {
    DesiredState state = new DesiredState(List.of("default a=1 b=2", "feature c=3", "default d=4"));
    assertEquals(Map.of("a", "1", "b", "2", "d", "4"), state.mergedOptionsOfKind("default"));
  }

  /** A mounted ConfigMap also contains a hidden directory, and may contain other files. */
  @Test
  void readsOnlyTheStateFilesOfDirectory(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("cluster.state"), "topic one");
    Files.writeString(directory.resolve("topics.state"), "topic two\r\ntopic three\r\n");
    Files.writeString(directory.resolve("topics.state.old"), "topic one absent\n");
    Path hidden = Files.createDirectory(directory.resolve("..data"));
    Files.writeString(hidden.resolve("cluster.state"), "topic one");
    assertEquals(
        List.of("topic one", "topic three", "topic two"),
        topicLines(DesiredState.read(directory)).stream().sorted().toList());
  }

  private static Item parse(String kind, String line) {
    return new DesiredState(List.of(line)).itemsOfKind(kind).get(0);
  }

  private static List<String> topicLines(DesiredState state) {
    return state.itemsOfKind("topic").stream().map(Item::toString).toList();
  }
}
