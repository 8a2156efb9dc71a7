package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists the groups whose declared settings change. */
record GroupChanges(StateFile before, StateFile after) {
  List<Change> list() {
    Map<String, Map<String, String>> former = configsOf(before);
    Map<String, Map<String, String>> next = configsOf(after);
    List<Change> changes = new ArrayList<>();
    for (String name : Keys.union(former, next)) {
      if (!next.containsKey(name)) {
        changes.add(Change.named(
            Section.GROUPS,
            Action.CHANGE,
            Subject.GROUP,
            name,
            List.of(Detail.of("state", "no longer declared, but keeps its settings"))));
      } else if (!next.get(name).equals(former.get(name))) {
        Action action = Action.of(former.containsKey(name), true);
        List<Detail> details = Detail.between(former.getOrDefault(name, Map.of()), next.get(name));
        if (action == Action.ADD) {
          details.replaceAll(Detail::asInitialValue);
        }
        if (after.isPaused()) {
          details.add(ClusterChanges.WAITS_WHILE_PAUSED);
        }
        changes.add(Change.named(Section.GROUPS, action, Subject.GROUP, name, details));
      }
    }
    return changes;
  }

  private static Map<String, Map<String, String>> configsOf(StateFile state) {
    return state.lines(StateLine.Kind.GROUP).stream()
        .collect(Collectors.toMap(StateLine::name, StateLine::settings, (first, last) -> last));
  }
}
