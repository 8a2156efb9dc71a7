package io.github.kafkak3s.node.lineage;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The lineages of the controllers that have responded, and the decisions that follow from them. */
final class Controllers {

  /** The names are part of the agent's page. */
  enum State {
    WAITING,
    RUNNING,
    CAUGHT_UP
  }

  private static final class Answer {
    final String pod;
    final State state;
    final Lineage disk;
    final Lineage lineage;

    Answer(String pod, List<String> lines) {
      this.pod = pod;
      this.state = State.valueOf(lines.get(0));
      this.disk = Lineage.parse(lines.get(1));
      this.lineage = Lineage.parse(lines.get(2));
    }
  }

  private final int majority;
  private final List<Answer> answers = new ArrayList<>();

  Controllers(int count) {
    this.majority = count / 2 + 1;
  }

  static String formatPage(State state, String directoryId, Lineage lineage) {
    return state + "\n" + directoryId + "\n" + lineage.text() + "\n";
  }

  void addPage(String pod, String page) {
    answers.add(new Answer(pod, page.lines().collect(Collectors.toList())));
  }

  boolean hasMajorityResponded() {
    return answers.size() >= majority;
  }

  /**
   * Returns the pods that keep a disk from starting. Waiting controllers of another lineage do not,
   * if the disk's lineage has a majority, because they will keep waiting.
   */
  List<String> findConflicts(Lineage own) {
    boolean hasMajority =
        answers.stream().filter(each -> each.lineage.isRelatedTo(own)).count() >= majority;
    return answers.stream()
        .filter(each -> each.lineage.isForeignTo(own))
        .filter(each -> !hasMajority || each.state != State.WAITING)
        .map(each -> each.pod)
        .collect(Collectors.toList());
  }

  /**
   * Returns the lineage for a disk that has caught up with the quorum. It can still be empty. Two
   * installations are never merged. A foreign disk has the quorum's metadata by now, so it adopts
   * the lineage of the majority.
   */
  Lineage extend(Lineage own) {
    List<Answer> caughtUp =
        answers.stream().filter(each -> each.state == State.CAUGHT_UP).collect(Collectors.toList());
    boolean isFirst = own.isEmpty()
        && answers.stream().allMatch(each -> each.state == State.WAITING || each.lineage.isEmpty());
    if (isFirst && caughtUp.size() >= majority) {
      return caughtUp.stream().map(each -> each.disk).reduce(own, Lineage::merge);
    }
    List<Lineage> lineages =
        caughtUp.stream().map(each -> each.lineage).collect(Collectors.toList());
    Lineage result = lineages.stream()
        .filter(each -> each.isForeignTo(own))
        .filter(each -> lineages.stream().filter(each::isRelatedTo).count() >= majority)
        .findFirst()
        .orElse(own);
    for (Lineage other : lineages) {
      if (!other.isForeignTo(result)) {
        result = result.merge(other);
      }
    }
    return result;
  }
}
