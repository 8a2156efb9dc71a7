package io.github.kafkak3s.faults.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates a schedule within the guarantees of the production checklist: one node fails at a time,
 * or all nodes lose power. Commits arrive before and during the faults, and rollouts overlap with
 * later faults.
 */
final class RandomSchedule {
  private static final int INCIDENTS = 6;
  private static final int INCIDENTS_PER_VERIFICATION = 3;
  private static final List<Fault> NODE_FAULTS =
      List.of(Fault.KILL, Fault.PAUSE, Fault.STOP, Fault.POWER_CUT, Fault.HANG, Fault.ISOLATE);

  private final SplittableRandom random;
  private final boolean hasOneServer;
  private final List<String> lines = new ArrayList<>();
  private final List<String> commits = new ArrayList<>(List.of("rolling-update", "new-topic"));
  private boolean mayBeRolling;

  private RandomSchedule(long seed) {
    random = new SplittableRandom(seed);
    hasOneServer = random.nextInt(3) > 0;
  }

  static String generate(long seed) {
    RandomSchedule schedule = new RandomSchedule(seed);
    schedule.addSteps();
    return "# seed-" + seed + "\n" + String.join("\n", schedule.lines) + "\n";
  }

  private void addSteps() {
    lines.add(hasOneServer ? "servers 1" : "servers 3");
    for (int incident = 1; incident <= INCIDENTS; incident++) {
      lines.add("");
      maybeCommit();
      sleepUpTo(10);
      switch (random.nextInt(8)) {
        case 0, 1 -> cutAllPower();
        case 2 -> stepClock();
        case 3 -> breakPodNetwork();
        case 4 -> damageDisk();
        default -> failOneNode();
      }
      if (incident % INCIDENTS_PER_VERIFICATION == 0) {
        lines.add("verify");
        mayBeRolling = false;
      } else {
        lines.add("await-in-sync all");
      }
    }
  }

  private void failOneNode() {
    Fault fault = pick(NODE_FAULTS);
    // Without the server, a pod that the rollout has just deleted is a second failed node.
    int node = pickNode(mayBeRolling);
    lines.add(fault.keyword() + " " + node);
    if (fault == Fault.POWER_CUT && random.nextBoolean()) {
      lines.add("empty-disk " + node);
    }
    maybeCommit();
    // Some faults end before Kafka has noticed them.
    if (random.nextInt(4) > 0) {
      lines.add("await-writes");
      lines.add("status");
    }
    sleepUpTo(15);
    if (fault.repairCommand().isPresent()) {
      lines.add("repair " + node);
    }
  }

  private void cutAllPower() {
    lines.add("power-cut all");
    maybeCommit();
    int outcome = random.nextInt(3);
    if (outcome == 0) {
      lines.add("empty-disk " + pickNode(false));
    } else if (outcome == 1) {
      // No pod starts until the server is back.
      lines.addAll(List.of("repair !" + pickNode(true), "await-writes", "status"));
    }
    lines.add("repair all");
  }

  private void stepClock() {
    int node = pickNode(false);
    // The repair is a step back.
    lines.add("clock " + node + " " + pick(List.of("+30d", "+1m", "+10m")));
    sleepUpTo(30);
    lines.addAll(List.of("await-writes", "status", "repair " + node));
  }

  private void breakPodNetwork() {
    int node = pickNode(false);
    lines.add("pod-network " + node + " "
        + pick(List.of("all", "inbound", "large", "link " + (node % 3 + 1))));
    sleepUpTo(60);
    lines.addAll(List.of("status", "repair " + node));
  }

  private void damageDisk() {
    if (mayBeRolling) {
      // A repair needs all brokers, and a broker that stops cleanly does not recover its log.
      lines.add("verify");
      mayBeRolling = false;
    }
    int node = pickNode(false);
    String partition = "plain-" + random.nextInt(3);
    String damage = "damage " + node + " " + partition + " " + pick(List.of("value", "length"));
    switch (random.nextInt(3)) {
      case 0 ->
        lines.addAll(
            List.of(damage, "in-pod " + node + " sh /tmp/replicas repair $run." + partition));
      case 1 -> lines.addAll(List.of(damage, "power-cut all", "repair all"));
      default -> {
        lines.add("snapshot " + node);
        sleepUpTo(15);
        lines.addAll(List.of("power-cut all", "old-disk " + node, "repair all"));
      }
    }
  }

  private void maybeCommit() {
    if (random.nextInt(4) > 0) {
      return;
    }
    String commit = pick(commits);
    lines.add("commit " + commit);
    mayBeRolling |= !commit.equals("new-topic");
    if (!commits.contains("revert")) {
      commits.add("revert");
    }
  }

  private int pickNode(boolean needsControlPlane) {
    return random.nextInt(hasOneServer && needsControlPlane ? 2 : 1, 4);
  }

  private void sleepUpTo(int seconds) {
    lines.add("sleep " + random.nextInt(1, seconds + 1) + "s");
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
