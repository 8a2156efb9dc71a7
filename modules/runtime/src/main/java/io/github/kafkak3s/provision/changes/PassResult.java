package io.github.kafkak3s.provision.changes;

import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Unapplied.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The findings of one pass. */
public final class PassResult {
  private final List<Unapplied> unapplied;
  private final boolean isPaused;
  private final List<AppliedChange> applied = new ArrayList<>();
  private final List<AppliedChange> corrections = new ArrayList<>();
  private final Set<String> undeclaredTopics = new TreeSet<>();
  private final Set<String> undeclaredUsers = new TreeSet<>();

  public PassResult(List<Unapplied> unapplied, boolean isPaused) {
    this.unapplied = unapplied;
    this.isPaused = isPaused;
  }

  public List<Unapplied> unapplied() {
    return unapplied;
  }

  /** Returns the unapplied items except replica moves, which take hours without being a problem. */
  public List<Unapplied> problems() {
    return unapplied.stream()
        .filter(item -> item.code() != Code.MOVING_REPLICAS && item.code() != Code.SLOW_MOVE)
        .collect(Collectors.toList());
  }

  public boolean has(Code code) {
    return unapplied.stream().anyMatch(item -> item.code() == code);
  }

  public boolean has(State state) {
    return problems().stream().anyMatch(item -> item.state() == state);
  }

  /** Returns whether the pass could start, which needs Kafka and the complete desired state. */
  public boolean hasStarted() {
    return unapplied.stream().noneMatch(item -> item.subject().equals(Subject.KAFKA));
  }

  /** Returns whether the users were compared, and all revocations and new passwords are applied. */
  public boolean isAccessEnforced() {
    return hasStarted() && unapplied.stream().noneMatch(Unapplied::mayLeaveAccess);
  }

  public boolean isCompleteComparison() {
    return hasStarted() && !has(Code.NOT_COMPARED);
  }

  /** Returns the changes that this pass has written. */
  public List<AppliedChange> applied() {
    return applied;
  }

  /** Returns the latest changes, of any pass, that undid a manual change or repaired a loss. */
  public List<AppliedChange> corrections() {
    return corrections;
  }

  public boolean isPaused() {
    return isPaused;
  }

  public Set<String> undeclaredTopics() {
    return undeclaredTopics;
  }

  public Set<String> undeclaredUsers() {
    return undeclaredUsers;
  }
}
