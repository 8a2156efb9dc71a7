package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A simulated cluster with fake pods, a virtual clock that advances only on sleep, and stubbed
 * client responses. Pod operations are logged in {@link #events}.
 */
final class FakeCluster {
  /** The time that a fake pod takes to become ready, in ms. */
  static final long STARTUP_MILLIS = 3_000;

  static final long SHUTDOWN_MILLIS = 1_000;

  final List<String> events = new ArrayList<>();
  final List<String> milestones = new ArrayList<>();
  final List<FakePod> pods = new ArrayList<>();
  final RecordLedger ledger = new RecordLedger();
  final TimelineRecorder recorder;
  final RehearsalContext context;
  private final TreeMap<Long, List<Runnable>> agenda = new TreeMap<>();
  private final Map<String, Function<List<String>, List<List<String>>>> answers = new HashMap<>();
  private long now;

  /** Whether {@link #simulateTraffic} reports that all voters have caught up. */
  boolean votersCaughtUp = true;

  FakeCluster(KafkaCluster cluster, long limit) {
    cluster.nodes().forEach(node -> pods.add(new FakePod(node)));
    recorder = new TimelineRecorder(
        pods.stream().map(FakePod::name).toList(),
        id -> pods.stream()
            .filter(pod -> pod.id() == id)
            .map(FakePod::name)
            .findFirst()
            .orElse("node " + id));
    RehearsalClock clock = new RehearsalClock() {
      @Override
      public long now() {
        return now;
      }

      @Override
      public void sleep(long ms) {
        long end = now + ms;
        while (!agenda.isEmpty() && agenda.firstKey() <= end) {
          Map.Entry<Long, List<Runnable>> next = agenda.pollFirstEntry();
          now = next.getKey();
          next.getValue().forEach(Runnable::run);
        }
        now = end;
      }
    };
    context = new RehearsalContext(
        cluster,
        List.copyOf(pods),
        this::handleRequest,
        ledger,
        recorder,
        clock,
        limit,
        (line, isMilestone) -> {
          if (isMilestone) {
            milestones.add(line);
          }
        });
  }

  void scheduleAfter(long ms, Runnable task) {
    agenda.computeIfAbsent(now + ms, each -> new ArrayList<>()).add(task);
  }

  void scheduleEvery(long ms, Runnable task) {
    scheduleAfter(ms, () -> {
      task.run();
      scheduleEvery(ms, task);
    });
  }

  /**
   * Stubs the response to a client request. The function may return null to leave the request
   * pending, or throw {@code IllegalStateException} to fail it.
   */
  void stubResponse(String verb, Function<List<String>, List<List<String>>> answer) {
    answers.put(verb, answer);
  }

  private CompletableFuture<List<List<String>>> handleRequest(
      long timeout, String verb, List<String> arguments) {
    CompletableFuture<List<List<String>>> answer = new CompletableFuture<>();
    scheduleAfter(100, () -> {
      try {
        List<List<String>> rows = answers.getOrDefault(verb, each -> null).apply(arguments);
        if (rows != null) {
          answer.complete(rows);
        }
      } catch (IllegalStateException e) {
        answer.completeExceptionally(new RehearsalClients.RequestFailedException(e.getMessage()));
      }
    });
    return answer;
  }

  FakePod pod(String name) {
    return pods.stream().filter(pod -> pod.name().equals(name)).findFirst().orElseThrow();
  }

  /** Simulates a successful write and read on each given partition at the current time. */
  void simulateTraffic(String... partitions) {
    if (votersCaughtUp) {
      recorder.recordVotersCaughtUp(now);
    }
    for (String partition : partitions) {
      int number = (int) now;
      ledger.recordSend(partition, number, now);
      ledger.recordAcknowledgement(partition, number, now, now);
      ledger.recordProbeRead(partition, now);
    }
  }

  long now() {
    return now;
  }

  /** A fake pod that becomes ready after a delay. */
  final class FakePod implements PodHandle {
    private final KafkaNode node;
    State state = State.DOWN;
    Optional<Integer> exit = Optional.empty();
    Optional<String> refusal = Optional.empty();
    List<String> errors = List.of();
    Path log = Path.of("/nowhere");
    boolean boots = true;
    long boot = STARTUP_MILLIS;
    boolean keepsRefusingFormat;
    private int start;

    private FakePod(KafkaNode node) {
      this.node = node;
    }

    @Override
    public KafkaNode node() {
      return node;
    }

    @Override
    public synchronized Optional<String> start() {
      synchronized (events) {
        events.add(name() + " starts at " + now);
      }
      if (refusal.isEmpty()) {
        int current = ++start;
        state = State.STARTING;
        exit = Optional.empty();
        if (boots) {
          synchronized (agenda) {
            scheduleAfter(boot, () -> state = current == start ? State.READY : state);
          }
        }
      }
      return refusal;
    }

    /** Simulates an unexpected exit with the given code. */
    void crash(int code) {
      start++;
      state = State.DOWN;
      exit = Optional.of(code);
    }

    @Override
    public State state() {
      return state;
    }

    @Override
    public Optional<Integer> exitCode() {
      return exit;
    }

    @Override
    public void terminate() {
      events.add(name() + " is asked to end at " + now);
      scheduleAfter(SHUTDOWN_MILLIS, () -> crash(143));
    }

    @Override
    public void kill() {
      events.add(name() + " is killed at " + now);
      crash(137);
    }

    @Override
    public void wipeDisks() {
      events.add(name() + " has empty disks at " + now);
    }

    @Override
    public void allowFormat() {
      events.add(name() + " may format at " + now);
      refusal = keepsRefusingFormat ? refusal : Optional.empty();
    }

    @Override
    public void detachDisks() {
      events.add(name() + " loses its disks at " + now);
    }

    @Override
    public void attachDisks() {
      events.add(name() + " has its disks back at " + now);
    }

    @Override
    public Path log() {
      return log;
    }

    @Override
    public List<String> lastErrors() {
      return errors;
    }
  }
}
