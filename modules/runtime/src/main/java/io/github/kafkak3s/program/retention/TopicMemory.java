package io.github.kafkak3s.program.retention;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entries of the {@link Memory} that make each deletion happen only once. An instance serves
 * one pass, and sends no requests.
 *
 * <p>Bundles carry their {@code replaces} and {@code absent} lines forward, because commits can be
 * skipped. A line is marked {@code guarded} if the cluster must already have had a memory when the
 * line arrived. If the memory is missing nevertheless, such a line counts as carried out.
 */
public final class TopicMemory {
  private static final String GUARDED = "guarded";
  private static final String NO_TOPIC = "none";
  private static final String TOPICS = "topics";

  /** Earlier releases wrote ids of this length, whose receipts never expire. */
  private static final int PERMANENT_ID_LENGTH = 12;

  private final Memory memory;
  private final Map<String, List<Item>> requests;

  /** Aligns the memory with the desired state, without saving it. */
  public TopicMemory(DesiredState state, Memory memory) {
    this.memory = memory;
    List<Item> lines = state.itemsOfKind("replaces");
    lines.removeIf(line -> idOf(line) == null);
    requests = lines.stream().collect(Collectors.groupingBy(Item::name));
    Map<Boolean, List<Item>> topicsByAbsence =
        state.itemsOfKind("topic").stream().collect(Collectors.partitioningBy(Item::isAbsent));

    // A line that leaves and comes back is a new request, which the plan has listed again.
    Set<String> ids = memory.subjects(Fact.RETENTION_RECEIPT);
    ids.removeIf(id -> id.length() != PERMANENT_ID_LENGTH);
    lines.forEach(line -> ids.add(idOf(line)));
    memory.retain(Fact.RETENTION_RECEIPT, ids);
    memory.retain(Fact.ABSENT_TOPIC, namesOf(topicsByAbsence.get(true)));
    memory.retain(Fact.DECLARED_RETENTION, namesOf(topicsByAbsence.get(false)));

    if (memory.get(Fact.KNOWN, TOPICS).isEmpty()) {
      lines.stream().filter(TopicMemory::isGuarded).forEach(this::spend);
      topicsByAbsence.get(true).stream()
          .filter(TopicMemory::isGuarded)
          .forEach(topic -> recordGone(topic.name()));
    }
    for (String topic : memory.subjects(Fact.RESTORED_TOPIC)) {
      requestsOf(topic).forEach(this::spend);
      memory.remove(Fact.RESTORED_TOPIC, topic);
    }
  }

  /** Records that the memory is complete. The other entries must have been saved first. */
  public void markComplete() {
    memory.put(Fact.KNOWN, TOPICS, "");
  }

  /** Returns the facts about a topic, with its open requests and its last declaration. */
  public TopicFacts factsOf(String topic, Map<String, String> declared, Map<String, String> live) {
    TopicFacts facts = new TopicFacts(declared, live);
    memory
        .get(Fact.DECLARED_RETENTION, topic)
        .ifPresent(text -> facts.lastDeclared(DesiredState.parseSettings(text.split(" ", -1), 0)));
    for (Item request : requestsOf(topic)) {
      if (memory.get(Fact.RETENTION_RECEIPT, idOf(request)).isEmpty()) {
        amountsOf(request).forEach(facts::request);
      }
    }
    return facts;
  }

  /** Records that a declared topic has received the config of a decision. */
  public void recordApplied(String topic, Map<String, String> declared, Decision decision) {
    if (decision.awaitedBroker().isEmpty()) {
      recordDeclaration(topic, declared);
    }
    for (Item request : requestsOf(topic)) {
      if (decision.isFinal()
          && Collections.disjoint(
              amountsOf(request).keySet(), decision.keptAmounts().keySet())) {
        spend(request);
      }
    }
  }

  /** Records that a declared topic does not exist, so its requests concern an earlier topic. */
  public void recordMissing(String topic, Map<String, String> declared) {
    requestsOf(topic).forEach(this::spend);
    recordDeclaration(topic, declared);
  }

  /** Records that an absent topic does not exist, so no later topic with its name is deleted. */
  public void recordGone(String topic) {
    recordFirstId(topic, NO_TOPIC);
  }

  /** Records the id of an absent topic, and returns whether it is the first that was recorded. */
  public boolean recordFirstId(String topic, String id) {
    String first = memory.get(Fact.ABSENT_TOPIC, topic).orElse(id);
    memory.put(Fact.ABSENT_TOPIC, topic, first);
    return first.equals(id);
  }

  private void recordDeclaration(String topic, Map<String, String> declared) {
    String text = Limit.settingsIn(declared).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(" "));
    if (text.isEmpty()) {
      memory.remove(Fact.DECLARED_RETENTION, topic);
    } else {
      memory.put(Fact.DECLARED_RETENTION, topic, text);
    }
  }

  private List<Item> requestsOf(String topic) {
    return requests.getOrDefault(topic, List.of());
  }

  private void spend(Item request) {
    memory.put(Fact.RETENTION_RECEIPT, idOf(request), "");
  }

  private static Map<Limit, Long> amountsOf(Item request) {
    Map<String, String> options = request.options();
    return Stream.of(Limit.values())
        .filter(limit -> options.containsKey(limit.token()))
        .collect(Collectors.toMap(
            limit -> limit, limit -> Limit.parseAmount(options.get(limit.token()))));
  }

  private static String idOf(Item request) {
    return request.options().get("id");
  }

  private static boolean isGuarded(Item line) {
    return Stream.of(line.toString().split(" ", -1)).skip(2).anyMatch(GUARDED::equals);
  }

  private static Set<String> namesOf(List<Item> lines) {
    return lines.stream().map(Item::name).collect(Collectors.toSet());
  }
}
