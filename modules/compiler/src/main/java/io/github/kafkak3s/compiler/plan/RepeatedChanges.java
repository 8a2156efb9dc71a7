package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Shows one change that affects several CronJobs only once. */
final class RepeatedChanges {
  private static final String KIND = "CronJob ";

  /** Matches the main container of a backup CronJob, which is named after its command. */
  private static final Pattern BACKUP_CONTAINER =
      Pattern.compile("containers\\[(backup|prune|verify|recover)]");

  private RepeatedChanges() {}

  /**
   * Returns the changes for display. Merged CronJobs come last, with one entry for each set of
   * CronJobs that share details.
   */
  static List<Change> merge(List<Change> changes) {
    List<Change> cronJobs =
        changes.stream().filter(RepeatedChanges::changesCronJob).toList();
    if (cronJobs.size() < 2) {
      return changes;
    }
    Map<Detail, List<String>> namesByDetail = new LinkedHashMap<>();
    for (Change change : cronJobs) {
      for (Detail detail : change.details()) {
        namesByDetail
            .computeIfAbsent(withoutContainerName(detail), any -> new ArrayList<>())
            .add(change.title().substring(KIND.length()));
      }
    }
    Map<List<String>, List<Detail>> detailsByNames = new LinkedHashMap<>();
    namesByDetail.forEach((detail, names) ->
        detailsByNames.computeIfAbsent(names, any -> new ArrayList<>()).add(detail));
    List<Change> merged = new ArrayList<>(changes);
    merged.removeIf(RepeatedChanges::changesCronJob);
    detailsByNames.forEach((names, details) -> merged.add(changeOf(names, details)));
    return merged;
  }

  private static boolean changesCronJob(Change change) {
    return change.section() == Section.OBJECTS
        && change.action() == Action.CHANGE
        && change.title().startsWith(KIND);
  }

  private static Detail withoutContainerName(Detail detail) {
    return Detail.of(
        "", BACKUP_CONTAINER.matcher(detail.description()).replaceAll("containers[0]"));
  }

  private static Change changeOf(List<String> names, List<Detail> details) {
    List<Detail> lines = new ArrayList<>(details);
    String title = KIND + names.get(0);
    if (names.size() > 1) {
      title = names.size() + " CronJobs";
      lines.add(0, Detail.of("", String.join(", ", names)));
    }
    return Change.named(Section.OBJECTS, Action.CHANGE, Subject.OBJECT, title, lines);
  }
}
