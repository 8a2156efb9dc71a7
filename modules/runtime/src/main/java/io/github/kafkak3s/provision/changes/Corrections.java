package io.github.kafkak3s.provision.changes;

import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Unapplied.State;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the changes of all passes for one desired state. An accepted write is not yet a match:
 * another program can undo it, and Kafka can ignore it.
 */
public final class Corrections {
  /** The first write can come from a commit, and the second from a broker that answered late. */
  private static final int WRITES_UNTIL_FAILURE = 3;

  /** The number of intervals without a write after which a change has lasted. */
  private static final int QUIET_INTERVALS = 3;

  private static final int RECENT_LIMIT = 20;

  private static final class Series {
    private AppliedChange latest;
    private int writes;
    private long quietMillis;
  }

  private final long intervalMillis;
  private final Map<String, Series> seriesByDescription = new LinkedHashMap<>();
  private final Deque<AppliedChange> recent = new ArrayDeque<>();
  private Set<Subject> pending = Set.of();
  private boolean hasMatched;

  public Corrections(long intervalMillis) {
    this.intervalMillis = intervalMillis;
  }

  /**
   * Adds the recent corrections to the result of a pass, and a failure for each change that
   * repeats.
   *
   * @param pauseMillis the time between the previous pass and this pass
   */
  public void review(PassResult result, long pauseMillis) {
    Map<String, AppliedChange> written = new LinkedHashMap<>();
    // Each change of a Secret is a new change, although the descriptions are equal.
    result.applied().stream()
        .filter(change -> change.stage() != Stage.PASSWORDS)
        .forEach(change -> written.putIfAbsent(change.description(), change));
    if (result.isCompleteComparison()) {
      seriesByDescription.values().forEach(series -> series.quietMillis += pauseMillis);
    }
    written.values().forEach(this::add);
    seriesByDescription
        .values()
        .removeIf(series -> series.quietMillis >= QUIET_INTERVALS * intervalMillis);
    hasMatched |= written.isEmpty() && result.isCompleteComparison();
    pending = result.unapplied().stream()
        .filter(item -> item.state() == State.WAITING)
        .map(Unapplied::subject)
        .collect(Collectors.toSet());
    result.corrections().addAll(recent);
    seriesByDescription.values().stream()
        .filter(series -> series.writes >= WRITES_UNTIL_FAILURE)
        .forEach(series -> result.unapplied().add(failureOf(series.latest)));
  }

  private void add(AppliedChange change) {
    Series series = seriesByDescription.computeIfAbsent(change.description(), key -> new Series());
    series.latest = change;
    series.writes++;
    series.quietMillis = 0;
    if (hasMatched && !pending.contains(change.subject())) {
      recent.add(change);
      if (recent.size() > RECENT_LIMIT) {
        recent.remove();
      }
    }
  }

  private static Unapplied failureOf(AppliedChange change) {
    return new Unapplied(
        change.subject(),
        Code.REPEATED_CORRECTION,
        "The change \"" + change.description()
            + "\" does not last. Stop the program that undoes it,"
            + " such as an application, or an old provisioner on a Kubernetes node that is not ready.",
        change.stage().isRevocation());
  }
}
