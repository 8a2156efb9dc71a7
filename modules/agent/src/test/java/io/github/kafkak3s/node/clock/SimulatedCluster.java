package io.github.kafkak3s.node.clock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Runs the {@link ClockWatch} of several Kafka nodes in simulated time, with random delays. */
final class SimulatedCluster {
  static final Duration TICK = Duration.ofMillis(250);

  final List<Node> nodes;
  final Random random;
  boolean hasQuorumLeader = true;
  double lossRate;
  long mostUnready;
  private long now = Duration.ofDays(20_000).toMillis();

  SimulatedCluster(int size, long seed) {
    random = new Random(new Random(seed).nextLong());
    nodes = IntStream.range(0, size).mapToObj(Node::new).toList();
  }

  Node anyNode() {
    return nodes.get(random.nextInt(nodes.size()));
  }

  Node after(Node node) {
    return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
  }

  SimulatedCluster boot() {
    run(Duration.ofSeconds(90 + random.nextInt(10)));
    mostUnready = 0;
    return this;
  }

  void run(Duration time) {
    for (long ticks = time.dividedBy(TICK); ticks > 0; ticks--) {
      now += TICK.toMillis();
      nodes.forEach(Node::tick);
      mostUnready =
          Math.max(mostUnready, nodes.stream().filter(node -> !node.isReady()).count());
    }
  }

  int stops() {
    return nodes.stream().mapToInt(node -> node.stops).sum();
  }

  boolean isHealthy() {
    return nodes.stream().allMatch(node -> node.isReady() && !node.timers.isLongFreeze());
  }

  final class Node {
    Duration error = Duration.ZERO;
    boolean isBroker = true;
    boolean mayRestart = true;

    /** A paused node does not respond, and its monotonic clock stands still. */
    boolean isPaused;

    int stops;
    private final String host;
    private long monotonic = random.nextInt();
    private long lastWrite = now;
    private long startsAt = now + random.nextInt(10_000);
    private long readyAt;
    private long exitsAt;
    private boolean hasMarker;
    private FrozenTimers timers;
    private ClockWatch watch;

    private Node(int number) {
      host = "kafka-" + number;
    }

    boolean runsKafka() {
      return watch != null && !watch.isHeld();
    }

    boolean isHeld() {
      return watch != null && watch.isHeld();
    }

    void overrideHold() {
      watch.override();
      carryOut(ClockWatch.Action.START);
    }

    Map<String, Long> report() {
      Map<String, Long> values = new TreeMap<>();
      watch.report(values);
      return values;
    }

    void exit() {
      watch = null;
      stops++;
      startsAt = now + 1_000 + random.nextInt(20_000);
    }

    private boolean isReady() {
      return runsKafka() && now >= readyAt && hasQuorumLeader;
    }

    private boolean leadsQuorum() {
      return nodes.stream()
          .filter(node -> node.isReady() && !node.isPaused)
          .limit(1)
          .anyMatch(this::equals);
    }

    private long wall() {
      return now + error.toMillis();
    }

    private void tick() {
      if (isPaused || now < startsAt) {
        return;
      }
      monotonic += TICK.toMillis();
      if (watch == null) {
        timers = new FrozenTimers(host, mayRestart, this::leadsQuorum);
        watch = new ClockWatch(isBroker, hasMarker, new ClockReading(lastWrite, monotonic), timers);
        exitsAt = Long.MAX_VALUE;
        startKafka();
      }
      if (isReady()) {
        lastWrite = wall();
      }
      ClockReading reading = new ClockReading(wall(), monotonic);
      if (now >= exitsAt) {
        exit();
      } else if (watch.needsComparison(reading)) {
        carryOut(watch.decide(reading, compare(), reading));
      }
    }

    private void startKafka() {
      readyAt = now + 10_000 + random.nextInt(40_000);
    }

    private void carryOut(ClockWatch.Action action) {
      switch (action) {
        case START -> {
          hasMarker = false;
          startKafka();
        }
        case HALT -> {
          hasMarker = true;
          exit();
        }
        case RESTART -> exitsAt = now + random.nextInt(15_000);
        case NONE -> {}
      }
    }

    private ClockComparison compare() {
      List<PeerClock> peers = new ArrayList<>();
      for (Node peer : nodes) {
        if (peer != this
            && peer.watch != null
            && !peer.isPaused
            && random.nextDouble() >= lossRate) {
          String page = PeerClock.page(
              peer.wall(), peer.isReady(), peer.leadsQuorum(), peer.timers.restart());
          PeerClock.parse(
                  peer.host, page, wall() - random.nextInt(2_000), wall() + random.nextInt(2_000))
              .ifPresent(peers::add);
        }
      }
      return new ClockComparison(peers, nodes.size() - 1);
    }
  }
}
