package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.SampleMetadata;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Holds the agent's elections in a {@link ReplicationModel}, and records the lost records. */
final class ModelElector {
  /** The holders of elections. */
  enum Elector {
    KAFKA,
    AGENT
  }

  /** Decides whether the best candidate is elected automatically. */
  interface Rule {
    boolean allows(ReplicationModel model, Candidates candidates, List<ReplicaLog> published)
        throws IOException;
  }

  /** The first election of each kind that has removed a record from its last disk. */
  final Map<Elector, String> losses = new EnumMap<>(Elector.class);

  /** The automatic elections in which a disk that may have records was not compared. */
  int electionsWithoutDisk;

  private final ReplicationModel model;
  private final Rule rule;

  ModelElector(ReplicationModel model, Rule rule) {
    this.model = model;
    this.rule = rule;
    model.beforeKafkasElection = this::checkKafkasChoice;
  }

  static boolean productionRule(
      ReplicationModel model, Candidates candidates, List<ReplicaLog> published)
      throws IOException {
    return new ElectionRule(candidates, model.readHistory())
        .findObstacle(published, Set.of(model.overrides))
        .isEmpty();
  }

  Optional<Candidates> candidates() {
    List<ModelBroker> running = model.runningReplicas();
    if (!model.isOffline() || running.isEmpty()) {
      return Optional.empty();
    }
    SampleMetadata response = new SampleMetadata(
            running.stream().map(each -> each.id).toList())
        .offlinePartition(List.copyOf(model.replicas));
    return Optional.of(new Candidates(
        response.partitions().get(0), running.stream().map(ModelBroker::read).toList()));
  }

  void electOnRequest() {
    candidates().ifPresent(each -> model.elect(each.best().broker()));
  }

  /** Holds an election that the {@link StartRule} has asked for. */
  void handOver(ModelBroker starting, List<ReplicaLog> published) throws IOException {
    // With an absent broker, the election only promises to be no worse than Kafka's.
    boolean ignoresDisk = published.stream()
        .anyMatch(log -> log.endOffset() < model.brokers.get(log.broker()).log.size());
    boolean replacesKafkas = ignoresDisk && model.awaits(starting);
    electIfAllowed(published, replacesKafkas ? model.recordsMissingOn(starting.id) : Set.of());
  }

  void electIfAllowed(List<ReplicaLog> published) throws IOException {
    electIfAllowed(published, Set.of());
  }

  private void electIfAllowed(List<ReplicaLog> published, Set<ModelBroker.Entry> lostAnyway)
      throws IOException {
    Optional<Candidates> candidates = candidates();
    if (candidates.isEmpty() || !rule.allows(model, candidates.get(), published)) {
      return;
    }
    int best = candidates.get().best().broker();
    Set<Integer> unknown = new HashSet<>(model.replicas);
    candidates.get().brokers().forEach(unknown::remove);
    published.forEach(log -> unknown.remove(log.broker()));
    Set<ModelBroker.Entry> missing = model.recordsMissingOn(best);
    missing.removeAll(lostAnyway);
    // The documented limit: while a disk is absent, a loss that no file shows cannot be known.
    if (unknown.isEmpty()
        || model.runningReplicas().stream().noneMatch(ModelBroker::hasHiddenLoss)) {
      recordLoss(Elector.AGENT, best, missing);
    }
    if (!unknown.isEmpty()) {
      electionsWithoutDisk++;
    }
    model.elect(best);
  }

  /** Records the loss if Kafka is about to elect a broker that the guard should have held. */
  private void checkKafkasChoice(ModelBroker chosen) {
    if (chosen.hasStartedWithShownLoss) {
      recordLoss(Elector.KAFKA, chosen.id, model.recordsMissingOn(chosen.id));
    }
  }

  private void recordLoss(Elector elector, int leader, Set<ModelBroker.Entry> records) {
    if (!records.isEmpty()) {
      losses.putIfAbsent(
          elector, "broker " + leader + " lacks " + records + "; running: " + candidates());
    }
  }
}
