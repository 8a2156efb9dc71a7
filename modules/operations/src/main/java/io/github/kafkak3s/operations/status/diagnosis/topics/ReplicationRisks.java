package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.operations.status.diagnosis.topics.ReplicationMessages.Origin;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.TopicSettings;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the real replicas of every topic, and their Kubernetes nodes and zones, with the minimum
 * ISR and with the guarantees of kafka.yaml. The build cannot see these replicas.
 */
final class ReplicationRisks {
  private final StatusContext context;
  private final DeclaredState declared;

  /** The partitions that no problem has named yet. Pending moves have a report of their own. */
  private final List<Partition> unreported;

  private final Map<Integer, String> zones = new HashMap<>();
  private final Map<Integer, String> kubernetesNodes = new HashMap<>();
  private final List<Problem> problems = new ArrayList<>();

  ReplicationRisks(StatusContext context, PendingMoves moves) {
    this.context = context;
    this.declared = moves.declaredState();

    this.unreported = new ArrayList<>(context
        .kafka()
        .partitions(each -> context.kafka().topics().configs().containsKey(each.topic())
            && !declared.exemptTopics().contains(each.topic())
            && (!moves.willMove(each) || declared.replicationFactor(each) <= each.minIsr())));
    context.kafka().brokers().registered().stream()
        .filter(broker -> !broker.rack().isEmpty() && !declared.isLeaving(broker.id()))
        .forEach(broker -> zones.put(broker.id(), broker.rack()));
    for (PodState pod : context.kafkaPods()) {
      context
          .committed()
          .nodeId(pod.name())
          .ifPresent(id -> context.nodeOf(pod).ifPresent(node -> kubernetesNodes.put(id, node)));
    }
  }

  List<Problem> diagnose() {
    for (Origin origin : Origin.values()) {
      reportFragileTopics(origin, true);
      reportFragileTopics(origin, false);
    }
    for (AvailabilityGuarantee guarantee :
        context.committed().bundle().context().guarantees()) {
      if (guarantee.domain() != FailureDomain.POWER
          && guarantee.capability() != Capability.CONTROL) {
        reportBrokenGuarantee(guarantee);
      }
    }
    reportUnusedZones();
    return problems;
  }

  /**
   * Reports the topics that a restart makes unwritable, if there are enough brokers to avoid that.
   */
  private void reportFragileTopics(Origin origin, boolean hasOneReplica) {
    int brokers = context.committed().brokers().size();
    report(
        each -> {
          int factor = declared.replicationFactor(each);
          return originOf(each) == origin
              && !isCheckedByBuild(each)
              && (factor == 1) == hasOneReplica
              && factor <= each.minIsr()
              && brokers > Math.min(each.minIsr(), 2);
        },
        (topics, example) ->
            ReplicationMessages.fragileTopics(context, topics, origin, hasOneReplica));
  }

  private Origin originOf(Partition partition) {
    if (declared.topics().containsKey(partition.topic())) {
      return Origin.KAFKA_YAML;
    }
    return partition.topic().startsWith("__") ? Origin.KAFKA : Origin.APPLICATION;
  }

  /** Returns whether a topic has the replicas that it declares, or is to be deleted. */
  private boolean isCheckedByBuild(Partition partition) {
    DeclaredState.Topic topic = declared.topics().get(partition.topic());
    return topic != null
        && (topic.isAbsent() || topic.factor() == declared.replicationFactor(partition));
  }

  private void reportBrokenGuarantee(AvailabilityGuarantee guarantee) {
    report(
        each -> breaks(guarantee, each, Map.of()),
        (topics, example) -> ReplicationMessages.weakSettings(topics, guarantee.fieldPath())
            .withEvidence(describeSettings(example)));
    Map<Integer, String> domains =
        guarantee.domain() == FailureDomain.ZONE ? zones : kubernetesNodes;
    report(
        each -> breaks(guarantee, each, domains),
        (topics, example) -> sharedDomain(topics, guarantee, example));
  }

  private String describeSettings(Partition partition) {
    return "%s has %s replicas and min.insync.replicas=%s%s"
        .formatted(
            partition.name(),
            partition.targetReplicas().size(),
            partition.minIsr(),
            isUnclean(partition) ? ", and allows unclean leader elections" : "");
  }

  private Problem sharedDomain(
      List<String> topics, AvailabilityGuarantee guarantee, Partition example) {
    String effect = guarantee.capability() == Capability.DURABILITY
        ? "can lose acknowledged records"
        : "stops " + guarantee.capability().displayName();
    List<String> pods = context.committed().podNamesOf(example.targetReplicas().stream());
    return ReplicationMessages.sharedDomain(
            topics, guarantee.domain() == FailureDomain.ZONE, guarantee.toleratedFailures(), effect)
        .withEvidence(example.name() + " has its replicas on " + NameLists.joinNames(pods));
  }

  /** Without a guarantee, zones still matter if a better placement would keep a topic writable. */
  private void reportUnusedZones() {
    AvailabilityGuarantee expected = new AvailabilityGuarantee(
        Capability.WRITES,
        FailureDomain.ZONE,
        1,
        SourceLocation.ofFile(context.committed().directory()));
    report(
        each -> each.isSpreadUnevenly(zones)
            && breaks(expected, each, zones)
            && !breaks(expected, each, Map.of()),
        (topics, example) -> sharedDomain(topics, expected, example));
  }

  /**
   * Returns whether the guaranteed number of failures can break a partition.
   *
   * @param domains the zone or Kubernetes node of each broker. Other brokers fail alone
   */
  private boolean breaks(
      AvailabilityGuarantee guarantee, Partition partition, Map<Integer, String> domains) {
    List<Integer> replicas = partition.targetReplicas();
    long lost = replicas.stream()
        .collect(Collectors.groupingBy(
            id -> domains.getOrDefault(id, "broker " + id), Collectors.counting()))
        .values()
        .stream()
        .sorted(Comparator.reverseOrder())
        .limit(guarantee.toleratedFailures())
        .reduce(0L, Long::sum);
    ReplicaSettings settings = new ReplicaSettings(replicas.size(), partition.minIsr());
    return switch (guarantee.capability()) {
      case WRITES -> replicas.size() - lost < settings.effectiveMinIsr();
      case READS -> lost == replicas.size();
      case DURABILITY -> lost >= settings.failuresThatLoseRecords(isUnclean(partition));
      case CONTROL -> false;
    };
  }

  private boolean isUnclean(Partition partition) {
    return new TopicSettings(context)
        .effectiveValue(partition.topic(), DeclaredTopic.UNCLEAN_ELECTION)
        .map(Boolean::parseBoolean)
        .orElse(false);
  }

  /** Adds one problem for the topics with matching partitions, and names each topic only once. */
  private void report(
      Predicate<Partition> matches, BiFunction<List<String>, Partition, Problem> message) {
    List<Partition> found = unreported.stream().filter(matches).toList();
    if (!found.isEmpty()) {
      Set<String> topics =
          found.stream().map(Partition::topic).collect(Collectors.toCollection(TreeSet::new));
      problems.add(message.apply(List.copyOf(topics), found.get(0)));
      unreported.removeIf(each -> topics.contains(each.topic()));
    }
  }
}
