package io.github.kafkak3s.provision.topics;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries every short sequence of events on a {@link RetentionModel}. The system property
 * {@code kafka-k3s.retention.events} sets the length.
 */
@Tag("slow")
@Tag("long")
class RetentionSequencesTest {
  private record Visit(RetentionModel model, String history) {}

  private static final List<Map<String, String>> CONFIGS = Stream.of(
          "",
          "retention.ms=1",
          "retention.ms=-1",
          "cleanup.policy=delete retention.ms=30 retention.bytes=5",
          "cleanup.policy=compact",
          "cleanup.policy=compact,delete min.compaction.lag.ms=3")
      .map(RetentionConfigs::config)
      .toList();

  private static Map<String, Consumer<RetentionModel>> events() {
    Map<String, Consumer<RetentionModel>> events = new LinkedHashMap<>();
    for (Map<String, String> config : CONFIGS) {
      events.put("commit " + config, model -> model.commit(config).deploy());
      events.put("skipped commit " + config, model -> model.commit(config));
      events.put("by hand " + config, model -> model.changeByHand(config));
    }
    events.put("revert", model -> model.revert().deploy());
    events.put("skipped revert", RetentionModel::revert);
    events.put("pause or resume", model -> model.togglePause().deploy());
    events.put("replace the pod", RetentionModel::deploy);
    events.put("confirm", model -> model.confirm().deploy());
    events.put("restore", model -> model.restore().deploy());
    events.put("remove restore", model -> model.removeRestore().deploy());
    events.put("lose the memory", RetentionModel::loseMemory);
    return events;
  }

  @Test
  void deletesOnlyWhatAPlanListsAndEndsEachHoldWithItsPrintedStep() {
    Map<String, Consumer<RetentionModel>> events = events();
    int length = Integer.getInteger("kafka-k3s.retention.events", 3);
    Set<List<Object>> seen = new HashSet<>();
    List<Visit> frontier = CONFIGS.stream()
        .map(config -> new Visit(new RetentionModel(config), "start " + config))
        .toList();
    frontier.forEach(visit -> visit.model.deploy());
    for (int step = 0; step < length; step++) {
      List<Visit> next = new ArrayList<>();
      for (Visit visit : frontier) {
        events.forEach((name, event) -> assertDoesNotThrow(
            () -> {
              RetentionModel model = visit.model.copy();
              event.accept(model);
              if (seen.add(model.key())) {
                model.copy().checkAdvice();
                next.add(new Visit(model, visit.history + "; " + name));
              }
            },
            () -> visit.history + "; " + name));
      }
      frontier = next;
    }
    System.out.println(seen.size() + " states, reached by "
        + CONFIGS.size() * (long) Math.pow(events.size(), length) + " sequences");
  }
}
