package io.github.kafkak3s.provision.topics;

import static io.github.kafkak3s.provision.topics.RetentionConfigs.DEFAULTS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.retention.Decision;
import io.github.kafkak3s.program.retention.Decision.Outcome;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.retention.RetentionRules;
import io.github.kafkak3s.program.retention.Suspension;
import io.github.kafkak3s.program.retention.TopicFacts;
import io.github.kafkak3s.program.retention.TopicMemory;
import io.github.kafkak3s.program.state.DesiredState;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClientQuotasResult;
import org.apache.kafka.common.KafkaFuture;

/**
 * One topic with records, in Git and in Kafka. Passes and restores use the real rules and the real
 * memory. The build is modelled: a commit that lowers a limit adds a request, and the plan lists
 * each request that the previous commit lacks. Consent that was used stays used.
 */
final class RetentionModel {
  private record Request(Limit limit, long amount, int id) {}

  private record Commit(
      Map<String, String> config, List<Request> requests, boolean isPaused, boolean hasRestore) {}

  private record Entry(Fact fact, String subject, String value) {}

  private static final BrokerDefaults BROKERS = BrokerDefaults.uniform(DEFAULTS);
  private static final Admin NO_QUOTAS = (Admin) Proxy.newProxyInstance(
      Admin.class.getClassLoader(),
      new Class<?>[] {Admin.class},
      (proxy, method, arguments) ->
          new DescribeClientQuotasResult(KafkaFuture.completedFuture(Map.of())));

  /** Whether the topic has had the amount of each request, by id. */
  private final List<Boolean> usedRequests = new ArrayList<>();

  private Commit head;
  private Commit previous;
  private Map<String, String> live;
  private Map<String, String> suspended = Map.of();
  private final Set<Entry> stored = new HashSet<>();

  /** The lowest amounts that plans have listed, and that the topic has not had since. */
  private final Map<Limit, Long> consent = new EnumMap<>(Limit.class);

  RetentionModel(Map<String, String> config) {
    head = new Commit(config, List.of(), false, false);
    previous = head;
    live = config;
  }

  RetentionModel copy() {
    RetentionModel copy = new RetentionModel(live);
    copy.head = head;
    copy.previous = previous;
    copy.suspended = suspended;
    copy.stored.addAll(stored);
    copy.usedRequests.addAll(usedRequests);
    copy.consent.putAll(consent);
    return copy;
  }

  /** Returns a value that is equal for equal states. */
  List<Object> key() {
    return List.of(head, previous, live, suspended, stored, consent, usedRequests);
  }

  RetentionModel commit(Map<String, String> config) {
    Map<Limit, Long> lowered = new EnumMap<>(Limit.class);
    for (Limit limit : Limit.values()) {
      if (limit.amount(config, DEFAULTS) < limit.amount(head.config, DEFAULTS)) {
        lowered.put(limit, limit.amount(head.config, DEFAULTS));
      }
    }
    return generate(config, lowered);
  }

  private RetentionModel generate(Map<String, String> config, Map<Limit, Long> lowered) {
    List<Request> requests = new ArrayList<>(head.requests);
    lowered.forEach((limit, amount) -> {
      int id = usedRequests.size();
      usedRequests.add(false);
      requests.removeIf(earlier -> earlier.limit == limit && earlier.amount <= amount);
      requests.add(new Request(limit, amount, id));
    });
    return push(new Commit(config, requests, head.isPaused, head.hasRestore));
  }

  private RetentionModel push(Commit commit) {
    for (Request request : commit.requests) {
      if (!head.requests.contains(request) && !usedRequests.get(request.id)) {
        consent.merge(request.limit, request.limit.amount(commit.config, DEFAULTS), Math::min);
      }
    }
    previous = head;
    head = commit;
    return this;
  }

  RetentionModel revert() {
    return push(previous);
  }

  RetentionModel togglePause() {
    return push(new Commit(head.config, head.requests, !head.isPaused, head.hasRestore));
  }

  RetentionModel removeRestore() {
    return push(new Commit(head.config, head.requests, head.isPaused, false));
  }

  RetentionModel changeByHand(Map<String, String> config) {
    live = config;
    return this;
  }

  RetentionModel loseMemory() {
    stored.clear();
    Collections.fill(usedRequests, false);
    return this;
  }

  /**
   * Restores a backup of the current topic, whose records are so old that retention is suspended.
   */
  RetentionModel restore() {
    push(new Commit(head.config, head.requests, head.isPaused, true));
    Map<String, String> saved = unsuspended();
    live = new TreeMap<>(
        RetentionRules.decide(new TopicFacts(head.config, saved), BROKERS).config());
    assertTrue(RetentionConfigs.keepsAsMuch(live, saved, DEFAULTS), "the restore keeps less");
    suspended = new TreeMap<>();
    if (Limit.TIME.amount(live, DEFAULTS) != Limit.UNLIMITED) {
      for (String name : List.of("retention.ms", "retention.bytes")) {
        suspended.put(name, live.getOrDefault(name, ""));
        live.put(name, "-1");
      }
    }
    stored.add(new Entry(Fact.RESTORED_TOPIC, "t", ""));
    consent.clear();
    return this;
  }

  /** The plan lists the removal of {@code restore}, which allows going back to these overrides. */
  private Map<String, String> unsuspended() {
    return new Suspension(suspended, true).undo(live);
  }

  /** Deploys the newest commit to a new pod, and checks that its pass deletes only with consent. */
  Decision deploy() {
    Memory memory = assertDoesNotThrow(() -> Memory.read(NO_QUOTAS));
    stored.forEach(entry -> memory.put(entry.fact, entry.subject, entry.value));
    TopicMemory topics = new TopicMemory(desiredState(), memory);
    topics.markComplete();
    Decision decision = RetentionRules.decide(
        topics
            .factsOf("t", head.config, live)
            .paused(head.isPaused)
            .suspension(new Suspension(suspended, !head.hasRestore)),
        BROKERS);
    topics.recordApplied("t", head.config, decision);
    stored.clear();
    for (Fact fact : Fact.values()) {
      memory
          .subjects(fact)
          .forEach(subject ->
              stored.add(new Entry(fact, subject, memory.get(fact, subject).orElseThrow())));
    }
    boolean resumes = decision.isFinal() && !head.hasRestore;
    Map<String, String> before = resumes ? unsuspended() : live;
    live = decision.config();
    if (resumes) {
      suspended = Map.of();
    }
    checkConsent(before);
    return decision;
  }

  private void checkConsent(Map<String, String> before) {
    for (Limit limit : Limit.values()) {
      long amount = limit.amount(live, DEFAULTS);
      long allowed = head.isPaused ? Limit.UNLIMITED : consent.getOrDefault(limit, Limit.UNLIMITED);
      assertTrue(
          amount >= Math.min(allowed, limit.amount(before, DEFAULTS)),
          () -> "no plan lists the change from " + before + " to " + live);
      if (!head.isPaused && amount <= limit.amount(head.config, DEFAULTS)) {
        consent.remove(limit);
        head.requests.stream()
            .filter(request -> request.limit == limit)
            .forEach(request -> usedRequests.set(request.id, true));
      }
    }
  }

  private DesiredState desiredState() {
    List<String> lines = new ArrayList<>(List.of("topic t"));
    head.requests.forEach(each -> lines.add("replaces t " + each.limit.token() + "="
        + Limit.formatAmount(each.amount) + " id=" + each.id + " guarded"));
    return new DesiredState(lines);
  }

  /** Runs the confirming command of the current hold, if there is one. */
  RetentionModel confirm() {
    PrintedAdvice.of(head.config, deploy(), BROKERS)
        .ifPresent(advice -> generate(head.config, advice.confirmation()));
    return this;
  }

  /** Checks that a second pass changes nothing, and follows each printed step on a copy. */
  void checkAdvice() {
    Decision decision = deploy();
    assertEquals(live, copy().deploy().config(), "a second pass changes the topic");
    if (decision.outcome() == Outcome.SUSPENDED) {
      assertEquals(Outcome.APPLY, copy().removeRestore().deploy().outcome(), "removing restore");
    }
    PrintedAdvice.of(head.config, decision, BROKERS).ifPresent(advice -> {
      Decision kept = copy().commit(advice.keep(head.config)).deploy();
      assertEquals(Outcome.APPLY, kept.outcome(), advice.message());
      assertTrue(RetentionConfigs.keepsAsMuch(kept.config(), live, DEFAULTS), advice.message());
      if (!advice.confirmation().isEmpty()) {
        RetentionModel confirmed = copy().generate(head.config, advice.confirmation());
        if (advice.message().contains("remove restore")) {
          confirmed.removeRestore();
        }
        assertEquals(Outcome.APPLY, confirmed.deploy().outcome(), advice.message());
      }
    });
  }
}
