package io.github.kafkak3s.faults.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates a schedule within the guarantees of the production checklist: one node fails at a time,
 * or all nodes lose power. Commits arrive before and during the faults, and rollouts overlap with
 * later faults. For a {@link Variant}, it expects only what the manual promises for such a cluster.
 */
final class RandomSchedule {
  private static final int INCIDENTS_PER_VERIFICATION = 3;
  private static final List<Fault> NODE_FAULTS = List.of(
      Fault.KILL,
      Fault.PAUSE,
      Fault.STOP,
      Fault.POWER_CUT,
      Fault.HANG,
      Fault.ISOLATE,
      Fault.FAIL_DISK,
      Fault.EXHAUST_DISK);

  /** On the lab's disks, this free space is between the brokers' limit and the kubelet's. */
  private static final String ALMOST_FULL = "2500M";

  private final Seed seed;
  private final SplittableRandom random;
  private final boolean hasOneServer;
  private final List<String> lines = new ArrayList<>();
  private final List<String> commits = new ArrayList<>(List.of("rolling-update", "new-topic"));
  private boolean mayBeRolling;

  private RandomSchedule(Seed seed) {
    this.seed = seed;
    random = new SplittableRandom(seed.number());
    hasOneServer = random.nextInt(3) > 0;
  }

  static String generate(Seed seed) {
    RandomSchedule schedule = new RandomSchedule(seed);
    schedule.addSteps();
    return String.join("\n", schedule.lines) + "\n";
  }

  private void addSteps() {
    seed.variants().forEach(variant -> lines.add("variant " + variant.keyword()));
    lines.add(hasOneServer ? "servers 1" : "servers 3");
    if (has(Variant.AGED)) {
      lines.add("pass-year");
    }
    for (int incident = 1; incident <= seed.incidents(); incident++) {
      lines.add("");
      maybeCommit();
      sleepUpTo(10);
      switch (random.nextInt(11)) {
        case 0, 1 -> {
          if (has(Variant.NO_AGENT)) {
            failOneNode();
          } else {
            cutAllPower();
          }
        }
        case 2 -> stepClock();
        case 3 -> breakPodNetwork();
        case 4 -> {
          if (has(Variant.NO_AGENT)) {
            loseDisk();
          } else {
            damageDisk();
          }
        }
        case 5 -> slowDownDisk();
        case 6 -> fillDisks();
        default -> failOneNode();
      }
      if (incident % INCIDENTS_PER_VERIFICATION == 0 || incident == seed.incidents()) {
        lines.add("verify");
        mayBeRolling = false;
      } else {
        lines.add("await-in-sync all");
      }
    }
    if (has(Variant.NO_SYNC) || has(Variant.NO_AGENT)) {
      endWithPowerCut();
    }
  }

  private void failOneNode() {
    Fault fault = pick(NODE_FAULTS);
    // Without the server, a pod that the rollout has just deleted is a second failed node.
    int node = pickNode(mayBeRolling);
    // Only the agent moves the partitions off a hung disk.
    boolean resumesWrites =
        fault != Fault.HANG || (!has(Variant.MANUAL_RECOVERY) && !has(Variant.NO_AGENT));
    if (!resumesWrites) {
      lines.add("no-promise");
    }
    boolean hangsDevice =
        fault == Fault.HANG && seed.number() >= Seed.FIRST_AGED_SEED && random.nextBoolean();
    lines.add((hangsDevice ? Fault.HANG_DEVICE : fault).keyword() + " " + node);
    if (fault == Fault.POWER_CUT && random.nextBoolean() && !has(Variant.NO_AGENT)) {
      lines.add("empty-disk " + node);
    }
    maybeCommit();
    // Some faults end before Kafka has noticed them.
    if (random.nextInt(4) > 0) {
      lines.add(resumesWrites ? "await-writes" : "sleep 45s");
      lines.add("status");
    }
    sleepUpTo(15);
    if (fault.repairCommand().isPresent()) {
      lines.add("repair " + node);
    }
  }

  private void cutAllPower() {
    stopAllNodes();
    maybeCommit();
    int outcome = random.nextInt(3);
    if (outcome == 0) {
      lines.add("empty-disk " + pickNode(false));
    } else if (outcome == 1) {
      // No pod starts until the server is back.
      keepOff(pickNode(true));
    }
    bootAllNodes();
  }

  /** Without syncing, the nodes keep their writes, so that every loss is an erasure. */
  private void stopAllNodes() {
    lines.add(has(Variant.NO_SYNC) ? "stop all" : "power-cut all");
  }

  /** An election without a node needs syncing and automatic recovery. Waiting must lose nothing. */
  private void keepOff(int node) {
    if (has(Variant.NO_SYNC) || has(Variant.MANUAL_RECOVERY)) {
      lines.addAll(List.of("no-promise", "repair !" + node, "sleep 2m", "status"));
    } else {
      lines.addAll(List.of("repair !" + node, "await-writes", "status"));
    }
  }

  private void bootAllNodes() {
    if (has(Variant.MANUAL_RECOVERY) && !has(Variant.NO_AGENT)) {
      lines.addAll(List.of("no-promise", "repair all", "follow-advice touch /tmp/elect-leaders"));
    } else {
      lines.add("repair all");
    }
  }

  /** This incident comes last, because transactions and consumers may not recover by themselves. */
  private void endWithPowerCut() {
    // The manual says "about its last 30 seconds".
    lines.addAll(
        List.of("", "power-cut all", has(Variant.NO_SYNC) ? "allow-loss 60s" : "allow-loss 0s"));
    bootAllNodes();
    lines.add("verify");
  }

  private void stepClock() {
    int node = pickNode(false);
    // The repair is a step back.
    String step = pick(List.of("+30d", "+1m", "+10m"));
    if (has(Variant.NO_AGENT)) {
      stepClockWithoutAgent(node, step);
      return;
    }
    lines.add("clock " + node + " " + step);
    sleepUpTo(30);
    lines.addAll(List.of("await-writes", "status", "repair " + node));
    if (has(Variant.MANUAL_RECOVERY) && !step.equals("+1m")) {
      // An administrator must restart Kafka after a step back of over 90 seconds.
      lines.add("kill " + node);
    }
  }

  /** An administrator must restart Kafka after a step back, once status has named the clock. */
  private void stepClockWithoutAgent(int node, String step) {
    finishRollout();
    // Nothing keeps a clock that is days ahead from deleting records.
    lines.add("clock " + node + " " + step.replace("+30d", "+1h"));
    sleepUpTo(30);
    lines.addAll(List.of("await-writes", "status", "sleep 10s", "repair " + node));
    if (!step.equals("+1m")) {
      lines.addAll(List.of("status ~ clock", "kill " + node));
    }
  }

  /** Replaces a disk with the steps of the manual for a cluster without the agent. */
  private void loseDisk() {
    finishRollout();
    int node = pickNode(true);
    String pod = (has(Variant.DEDICATED) ? "kafka-controllers-" : "kafka-") + (node - 1);
    lines.addAll(List.of(
        "power-cut " + node,
        "empty-disk " + node,
        "await-writes",
        "repair " + node,
        "status ~ reformat",
        "sh echo '  reformat: [" + pod + "]' >>kafka.yaml",
        "commit edits",
        "await-in-sync all",
        "commit revert"));
    // Another revert would allow the formatting again.
    commits.remove("revert");
  }

  private void finishRollout() {
    if (mayBeRolling) {
      lines.add("verify");
      mayBeRolling = false;
    }
  }

  private void breakPodNetwork() {
    int node = pickNode(false);
    lines.add("pod-network " + node + " "
        + pick(List.of("all", "inbound", "large", "link " + (node % 3 + 1))));
    sleepUpTo(60);
    lines.addAll(List.of("status", "repair " + node));
  }

  private void slowDownDisk() {
    int node = pickNode(false);
    lines.add("slow-disk " + node + " " + pick(List.of("writes 25", "writes 100", "reads 4M")));
    maybeCommit();
    sleepUpTo(60);
    lines.addAll(List.of("await-writes", "status", "repair " + node));
  }

  /** Writes continue with one full disk, and the agent rejects them with three. */
  private void fillDisks() {
    if (random.nextBoolean()) {
      int node = pickNode(false);
      lines.add("fill-disk " + node + " " + ALMOST_FULL);
      sleepUpTo(60);
      lines.addAll(List.of("await-writes", "status", "repair " + node));
      return;
    }
    if (has(Variant.NO_AGENT)) {
      lines.addAll(List.of("fill-disk all " + ALMOST_FULL, "await-writes", "status", "repair all"));
      return;
    }
    lines.addAll(List.of("fill-disk all " + ALMOST_FULL, "await-rejection"));
    maybeCommit();
    sleepUpTo(30);
    lines.addAll(List.of("status", "repair all", "await-resumption 90s"));
  }

  private void damageDisk() {
    // A repair needs all brokers, and a broker that stops cleanly does not recover its log.
    finishRollout();
    int node = pickNode(false);
    String partition = "plain-" + random.nextInt(3);
    String damage = "damage " + node + " " + partition + " " + pick(List.of("value", "length"));
    switch (random.nextInt(3)) {
      case 0 ->
        lines.addAll(
            List.of(damage, "in-pod " + node + " sh /tmp/replicas repair $run." + partition));
      case 1 -> {
        lines.add(damage);
        stopAllNodes();
        bootAllNodes();
      }
      default -> {
        lines.add("snapshot " + node);
        sleepUpTo(15);
        stopAllNodes();
        lines.add("old-disk " + node);
        bootAllNodes();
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

  private boolean has(Variant variant) {
    return seed.variants().contains(variant);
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
