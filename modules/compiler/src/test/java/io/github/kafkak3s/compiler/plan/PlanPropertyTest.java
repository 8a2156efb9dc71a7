package io.github.kafkak3s.compiler.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the plans of seeded random pairs of kafka.yaml files. */
@Tag("slow")
class PlanPropertyTest {
  private static final int PAIRS_PER_SEED = 40;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void planIsEmptyExactlyIfBundlesAreEqual(long seed) throws IOException {
    RandomKafkaYaml file = new RandomKafkaYaml(seed, 3);
    PlannedProject project = new PlannedProject(file.text());
    Set<Boolean> outcomes = new HashSet<>();
    for (int i = 0; i < PAIRS_PER_SEED; i++) {
      Bundle before = project.bundle();
      String oldText = file.text();
      file.editAnything();
      Plan plan = project.commit(file.text());

      String context = oldText + "---\n" + file.text() + plan;
      assertEquals(before.equals(project.bundle()), plan.isEmpty(), context);
      // A bare list of files would satisfy the property without explaining anything.
      assertTrue(
          plan.changes().stream().noneMatch(change -> change.subject() == Subject.FILE), context);
      outcomes.add(plan.isEmpty());
    }
    assertEquals(Set.of(true, false), outcomes, "the seed yields equal and different pairs");
  }
}
