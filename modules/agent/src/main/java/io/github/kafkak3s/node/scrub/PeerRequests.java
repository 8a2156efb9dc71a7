package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Lets one agent have the replicas of other Kafka nodes verified and replaced. The agents' port has
 * no authentication, so it accepts no requests. Instead, each agent polls the pages of its peers.
 * Thread-safe.
 *
 * <pre>
 * request ID PARTITION     this agent's request to verify a partition, or "all"
 * replace ID HOST PARTITION SOURCE   its request that a host copies its replica from a broker
 * state ID STATE           this agent's progress with a request
 * damage PARTITION DAMAGE  a damaged replica of this Kafka node
 * </pre>
 */
final class PeerRequests {

  static final String PAGE = "verifications";

  /** The names are part of the page. */
  enum State {
    RUNNING,
    VERIFIED,
    NO_REPLICA,
    REPLACED,
    FAILED
  }

  /** The answer of one Kafka node. */
  static final class Result {
    final State state;
    final List<Damage> damage;

    Result(State state, List<Damage> damage) {
      this.state = state;
      this.damage = damage;
    }
  }

  private static final String ALL = "all";
  private static final long POLL_MILLIS = 500;
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final AgentContext context;
  private final Scrubber scrubber;
  private final ReplicaReplacement replacement;
  private final DamagedReplicas damaged;

  /** The state line for the last request of each host. */
  private final Map<String, String> states = new ConcurrentHashMap<>();

  private volatile String requestLine = "";

  private interface Work {
    State run() throws IOException, ExecutionException, InterruptedException;
  }

  PeerRequests(
      AgentContext context,
      Scrubber scrubber,
      ReplicaReplacement replacement,
      DamagedReplicas damaged) {
    this.context = context;
    this.scrubber = scrubber;
    this.replacement = replacement;
    this.damaged = damaged;
  }

  String page() {
    // The states are read first, so that the damage is at least as recent.
    StringBuilder page = new StringBuilder(requestLine + String.join("", states.values()));
    damaged
        .byPartition()
        .forEach((name, damage) -> page.append("damage " + name + " " + damage + "\n"));
    return page.toString();
  }

  /** Carries out the new requests of all agents. */
  void serve() throws InterruptedException {
    Set<String> hosts = context.peerHosts();
    hosts.add(context.node().host());
    for (String host : hosts) {
      String page = fetchPage(host);
      for (Map.Entry<String, String> request : entries(page, "request").entrySet()) {
        serveOnce(host, request.getKey(), () -> verifyOwn(request.getValue()));
      }
      for (Map.Entry<String, String> request : entries(page, "replace").entrySet()) {
        String[] words = request.getValue().split(" ", -1);
        if (words.length == 3 && words[0].equals(context.node().host())) {
          serveOnce(host, request.getKey(), () -> {
            replacement.replace(words[1], Integer.parseInt(words[2]));
            return State.REPLACED;
          });
        }
      }
    }
  }

  private void serveOnce(String host, String id, Work work) throws InterruptedException {
    String start = "state " + id + " ";
    if (states.getOrDefault(host, "").startsWith(start)) {
      return;
    }
    states.put(host, start + State.RUNNING + "\n");
    State result = State.FAILED;
    try {
      result = work.run();
    } catch (IOException | ExecutionException | RuntimeException e) {
      System.out.println("The request of " + NodeProperties.podOf(host) + " has failed: "
          + Log.messageWithCauses(e));
    } finally {
      states.put(host, start + result + "\n");
    }
  }

  private State verifyOwn(String subject) throws IOException, InterruptedException {
    boolean hasReplica = scrubber.verifyNow(Optional.of(subject).filter(name -> !name.equals(ALL)));
    damaged.removeObsolete();
    return hasReplica ? State.VERIFIED : State.NO_REPLICA;
  }

  /** Has one or all partitions verified, and returns the result of each host. */
  synchronized Map<String, Result> verify(Optional<String> partition, Collection<String> hosts)
      throws InterruptedException {
    String id = UUID.randomUUID().toString();
    String subject = partition.orElse(ALL);
    requestLine = "request " + id + " " + subject + "\n";
    try {
      Map<String, Result> results = new TreeMap<>();
      for (String host : hosts) {
        results.put(host, awaitResult(host, id, subject));
      }
      return results;
    } finally {
      requestLine = "";
    }
  }

  /** Has a host copy its replica again from a broker, and returns whether it has finished. */
  synchronized boolean replace(String host, String partition, int source)
      throws InterruptedException {
    String id = UUID.randomUUID().toString();
    requestLine = "replace " + id + " " + host + " " + partition + " " + source + "\n";
    try {
      return awaitResult(host, id, partition).state == State.REPLACED;
    } finally {
      requestLine = "";
    }
  }

  private Result awaitResult(String host, String id, String subject) throws InterruptedException {
    long lastProgress = System.nanoTime();
    while (System.nanoTime() - lastProgress < SILENCE_NANOS) {
      String page = fetchPage(host);
      Map<String, String> progress = entries(page, "state");
      State state = State.valueOf(progress.getOrDefault(id, State.RUNNING.name()));
      if (state != State.RUNNING) {
        Map<String, String> damage = entries(page, "damage");
        damage.keySet().removeIf(name -> !subject.equals(ALL) && !subject.equals(name));
        return new Result(
            state, damage.values().stream().map(Damage::parse).collect(Collectors.toList()));
      }
      if (progress.containsValue(State.RUNNING.name())) {
        lastProgress = System.nanoTime();
      }
      Thread.sleep(POLL_MILLIS);
    }
    return new Result(State.FAILED, List.of());
  }

  private String fetchPage(String host) {
    return host.equals(context.node().host()) ? page() : AgentPort.fetchOrEmpty(host, PAGE);
  }

  /** Returns the rest of each line of one type, by its second word. */
  private static Map<String, String> entries(String page, String type) {
    Map<String, String> entries = new HashMap<>();
    page.lines()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length == 3 && words[0].equals(type))
        .forEach(words -> entries.put(words[1], words[2]));
    return entries;
  }
}
