package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.Event.EvictionsAllowed;
import io.github.kafkak3s.faults.history.Event.FaultInjected;
import io.github.kafkak3s.faults.history.Event.LossAllowed;
import io.github.kafkak3s.faults.history.Event.PauseLimit;
import io.github.kafkak3s.faults.history.Event.Recovered;
import io.github.kafkak3s.faults.history.Event.RestartsAllowed;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.schedule.ActiveFaults;
import io.github.kafkak3s.faults.schedule.Fault;
import io.github.kafkak3s.faults.schedule.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Starts and repairs faults on the lab, and records the pauses and restarts that they explain. */
final class FaultInjector {
  private final FaultSite site;
  private final HistoryFile history;
  private final String prefix;
  private final ActiveFaults active = new ActiveFaults();
  private long recordedLimit = PauseLimit.NONE;

  FaultInjector(FaultSite site, HistoryFile history, String prefix) {
    this.site = site;
    this.history = history;
    this.prefix = prefix;
  }

  void inject(Fault fault, Step step) {
    long now = System.currentTimeMillis();
    // A broker shuts down only if the disks of other brokers respond.
    boolean allDisksHang = fault == Fault.HANG && step.nodes().containsAll(Lab.KAFKA_NODES);
    boolean isSmallClockStep = fault == Fault.CLOCK && step.otherArguments().matches("[-+]1m");
    history.append(new FaultInjected(now));
    Set<String> commands = new LinkedHashSet<>();
    for (int node : step.nodes()) {
      String label = (fault.keyword() + " " + node + " " + step.otherArguments()).strip();
      commands.add(fault
          .command()
          .replace(
              "$nodes", step.nodes().stream().map(String::valueOf).collect(Collectors.joining(" ")))
          .replace("$node", Integer.toString(node))
          .replace("$arguments", argumentsOf(fault, node, step.otherArguments())));
      active.add(new ActiveFaults.Active(fault, node, label, now));
      history.append(
          new RestartsAllowed(now, node, allDisksHang || isSmallClockStep ? 0 : fault.restarts()));
      if (fault == Fault.EXHAUST_DISK) {
        history.append(new EvictionsAllowed(now, node));
      }
      if (fault.repairCommand().isEmpty()) {
        history.append(new Disturbance(now, now, label, false));
      }
    }
    recordLimit();
    commands.forEach(site.lab()::run);
  }

  private String argumentsOf(Fault fault, int node, String arguments) {
    return switch (fault) {
      case CLOCK -> Long.toString(Step.parseDuration(arguments).toSeconds());
      case DAMAGE ->
        Wait.forResult(
            "the file to damage exists", () -> locateDamage(site.brokerOn(node), arguments));
      default -> arguments;
    };
  }

  /** Returns the file and the position for damage in the oldest segment of a replica. */
  private String locateDamage(KafkaProcess broker, String arguments) {
    String[] partitionAndField = arguments.split(" ", 2);
    Path directory = broker.replicaDirectory(partitionName(partitionAndField[0]));
    if (partitionAndField[1].equals("snapshot")) {
      List<Path> snapshots = Lab.list(directory, "*.checkpoint");
      assertFalse(snapshots.isEmpty(), "There is no snapshot yet");
      return broker.pathOnNode(snapshots.get(snapshots.size() - 1)) + " 1000";
    }
    Path segment = new ReplicaFiles(directory).segments().get(0);
    String file = broker.pathOnNode(segment);
    int batch = ReplicaFiles.positionOfSecondBatch(segment);
    return switch (partitionAndField[1]) {
      // The length follows the base offset, and every batch has records at byte 100.
      case "length" -> file + " " + (batch + Long.BYTES);
      case "value" -> file + " " + (batch + 100);
      default -> file.replace(".log", ".timeindex") + " zero";
    };
  }

  private String partitionName(String name) {
    return switch (name) {
      case "metadata-0" -> "__cluster_metadata-0";
      // The workload's group has the name of its topic.
      case "offsets-0" -> "__consumer_offsets-" + Math.abs((prefix + "plain").hashCode() % 50);
      default -> prefix + name;
    };
  }

  /** Repairs some kinds of fault on some nodes. The latest fault of each node is repaired first. */
  void repair(List<Integer> nodes, Set<Fault> kinds) {
    List<ActiveFaults.Active> faults = new ArrayList<>(active.all());
    faults.removeIf(each -> !nodes.contains(each.node()) || !kinds.contains(each.fault()));
    faults.sort(Comparator.comparingLong(ActiveFaults.Active::since).reversed());
    for (ActiveFaults.Active each : faults) {
      history.append(new Disturbance(
          System.currentTimeMillis(),
          each.since(),
          each.label(),
          each.fault().effect() == Fault.Effect.OUTAGE));
      active.remove(each);
      site.lab()
          .run(each.fault()
              .repairCommand()
              .orElseThrow()
              .replace("$node", Integer.toString(each.node())));
    }
    recordLimit();
  }

  void waivePromise() {
    active.waivePromise();
    recordLimit();
  }

  /** Lets the power cut that has just happened lose the writes of its last moments. */
  void allowLoss(Duration duration) {
    long now = System.currentTimeMillis();
    history.append(new LossAllowed(now, now - duration.toMillis()));
    site.retire();
  }

  void markRecovered() {
    history.append(new Recovered(System.currentTimeMillis()));
    active.markRecovered();
    recordLimit();
  }

  private void recordLimit() {
    if (recordedLimit != active.pauseLimitMillis()) {
      recordedLimit = active.pauseLimitMillis();
      history.append(new PauseLimit(System.currentTimeMillis(), recordedLimit));
    }
  }
}
