package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.node.election.Obstacle;
import io.github.kafkak3s.operations.status.model.ElectionObstacle;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The agent reports obstacles by name, and shares no class with the status goal. */
class ElectionObstacleTest {
  @Test
  void statusKnowsExactlyTheObstaclesOfTheAgent() {
    assertEquals(sortedNames(Obstacle.values()), sortedNames(ElectionObstacle.values()));
  }

  private static List<String> sortedNames(Enum<?>[] constants) {
    return Stream.of(constants).map(Enum::name).sorted().toList();
  }
}
