package io.github.kafkak3s.program.retention;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entries of the {@link Memory} that make each deletion happen only once. An instance serves
 * one pass, and sends no requests.
 *
 * <p>Bundles carry their {@code replaces} and {@code absent} lines forward, because commits can be
 * skipped. A line is marked {@code guarded} if the cluster must already have had a memory when the
 * line arrived. If the memory is missing nevertheless, such a line counts as carried out. Receipts
 * never expire, because a revert can bring back any earlier line.
 */
public final class TopicMemory {
  private static final String GUARDED = "guarded";
  private static final String NO_TOPIC = "none";
  private static final String TOPICS = "topics";

  /** The id of an {@code absent} line that a revert has brought back. It deletes nothing. */
  private static final String REVERTED_ID = "reverted";

  private final Memory memory;
  private final Map<String, List<Item>> requests;

  /** Aligns the memory with the desired state, without saving it. */
  public TopicMemory(DesiredState state, Memory memory) {
    this.memory = memory;
    List<Item> lines = state.itemsOfKind("replaces");
    lines.removeIf(line -> idOf(line) == null);
    requests = lines.stream().collect(Collectors.groupingBy(Item::name));

    if (state.hasItem("cluster", "local")) {
      forgetEarlierEdits(state);
    }
    if (memory.get(Fact.KNOWN, TOPICS).isEmpty()) {
      lines.stream().filter(TopicMemory::isGuarded).forEach(this::spend);
      state.itemsOfKind("topic").stream()
          .filter(Item::isAbsent)
          .filter(TopicMemory::isGuarded)
          .forEach(this::recordGone);
    }
    for (String topic : memory.subjects(Fact.RESTORED_TOPIC)) {
      requestsOf(topic).forEach(this::spend);
      memory.remove(Fact.RESTORED_TOPIC, topic);
    }
  }

  /** Local brokers apply uncommitted edits, so a repeated edit has the same id again. */
  private void forgetEarlierEdits(DesiredState state) {
    List<Item> topics = state.itemsOfKind("topic");
    Set<String> ids = Stream.concat(topics.stream(), state.itemsOfKind("replaces").stream())
        .map(TopicMemory::idOf)
        .collect(Collectors.toSet());
    memory.retain(Fact.RETENTION_RECEIPT, ids);
    memory.retain(Fact.DELETION_RECEIPT, ids);
    memory.retain(
        Fact.DECLARED_RETENTION, topics.stream().map(Item::name).collect(Collectors.toSet()));
  }

  /** Records that the memory is complete. The other entries must have been saved first. */
  public void markComplete() {
    memory.put(Fact.KNOWN, TOPICS, "");
  }

  /** Returns the facts about a topic, with its open requests and its last declaration. */
  public TopicFacts factsOf(String topic, Map<String, String> declared, Map<String, String> live) {
    TopicFacts facts = new TopicFacts(declared, live).lastDeclared(lastDeclarationOf(topic));
    for (Item request : requestsOf(topic)) {
      if (memory.get(Fact.RETENTION_RECEIPT, idOf(request)).isEmpty()) {
        amountsOf(request).forEach(facts::request);
      }
    }
    return facts;
  }

  /** Returns a new set of the topics that were last declared with retention overrides, or held. */
  public Set<String> rememberedTopics() {
    return memory.subjects(Fact.DECLARED_RETENTION);
  }

  /** Returns the retention overrides that were last declared for a topic. */
  public Map<String, String> lastDeclarationOf(String topic) {
    return DesiredState.parseSettings(
        memory.get(Fact.DECLARED_RETENTION, topic).orElse("").split(" ", -1), 0);
  }

  public void forgetDeclaration(String topic) {
    memory.remove(Fact.DECLARED_RETENTION, topic);
  }

  /** Records that a declared topic has received the config of a decision. */
  public void recordApplied(String topic, Map<String, String> declared, Decision decision) {
    if (decision.awaitedBroker().isEmpty()) {
      recordDeclaration(topic, declared);
    }
    if (!decision.keptAmounts().isEmpty() && lastDeclarationOf(topic).isEmpty()) {
      memory.put(Fact.DECLARED_RETENTION, topic, "");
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
  public void recordGone(Item topic) {
    recordFirstId(topic, NO_TOPIC);
  }

  /** Records the id of an absent topic, and returns whether the line may delete that topic. */
  public boolean recordFirstId(Item line, String topicId) {
    if (REVERTED_ID.equals(idOf(line))) {
      return false;
    }
    Fact receipt = idOf(line) == null ? Fact.ABSENT_TOPIC : Fact.DELETION_RECEIPT;
    String subject = Objects.requireNonNullElse(idOf(line), line.name());
    String first = memory.get(receipt, subject).orElse(topicId);
    memory.put(receipt, subject, first);
    return first.equals(topicId);
  }

  private void recordDeclaration(String topic, Map<String, String> declared) {
    String text = Limit.settingsIn(declared).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(" "));
    if (text.isEmpty()) {
      forgetDeclaration(topic);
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
}
