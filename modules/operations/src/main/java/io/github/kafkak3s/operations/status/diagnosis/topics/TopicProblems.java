package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.advice.BackupAdvice;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.diagnosis.backups.BackupStatus;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.Topics;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reports topics that differ from their declaration in kafka.yaml, or that have lost their records.
 */
public record TopicProblems(
    StatusContext context, Provisioning provisioning, PendingMoves moves, BackupStatus backups) {
  private static final Duration LOOKBACK = Duration.ofDays(1);

  /**
   * Matches the messages that a broker logs when it creates a replica, becomes a partition's
   * leader, or becomes a follower.
   */
  private static final Pattern REPLICA_EVENT =
      Pattern.compile("Created log for partition (\\S+) in "
          + "|] Leader (\\S+) .*starts at leader epoch ([0-9]+) from offset ([0-9]+)"
          + "|] Follower (\\S+) starts .*Current leader is [0-9]");

  /** Returns the differences from the declared topics, errors first. */
  public List<Problem> diagnoseDeclaredTopics() {
    Topics topics = context.kafka().topics();
    if (!topics.isComplete()) {
      return List.of();
    }
    Map<String, List<Partition>> live =
        topics.partitions().stream().collect(Collectors.groupingBy(Partition::topic));
    List<String> missing = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (DeclaredState.Topic topic : moves.declaredState().topics().values()) {
      if (provisioning.explains(ProvisionerReport.Kind.TOPIC, topic.name())) {
        continue;
      }
      if (live.containsKey(topic.name())) {
        compareWithLivePartitions(topic, live.get(topic.name())).ifPresent(problems::add);
        problems.addAll(new TopicConfigProblems(provisioning, moves).findProblems(topic));
      } else if (!topic.isAbsent()) {
        missing.add(topic.name());
      }
    }
    if (!missing.isEmpty()) {
      String subject =
          NameLists.nounWithQuotedNames("topic", missing) + (missing.size() == 1 ? " does" : " do");
      Problem problem = TopicMessages.missingTopic(subject, Correction.step(provisioning));
      problems.add(
          0, backups.helpForMissingTopics(missing).map(problem::withHelp).orElse(problem));
    }
    return problems;
  }

  /**
   * Compares a declared topic with its live partitions. Missing replicas are not reported here,
   * because {@link PendingMoves} reports them as pending moves.
   */
  private Optional<Problem> compareWithLivePartitions(
      DeclaredState.Topic topic, List<Partition> partitions) {
    String name = topic.name();
    if (topic.isAbsent()) {
      return Optional.of(TopicMessages.topicNotDeleted(name, deletionStep(provisioning, name)));
    }
    if (topic.partitions() > 0 && partitions.size() != topic.partitions()) {

      return Optional.of(
          partitions.size() > topic.partitions()
              ? TopicMessages.morePartitions(context, name, partitions.size(), topic.partitions())
              : TopicMessages.fewerPartitions(
                  name, partitions.size(), topic.partitions(), Correction.step(provisioning)));
    }
    int factor =
        partitions.stream().mapToInt(each -> each.targetReplicas().size()).max().orElse(0);
    if (topic.factor() > 0
        && factor > topic.factor()
        && !moves.declaredState().shrinkingTopics().contains(name)) {
      return Optional.of(TopicMessages.moreReplicas(context, name, factor, topic.factor()));
    }
    return Optional.empty();
  }

  /**
   * Reports partitions that lost their records because they restarted from an empty disk. Kafka's
   * metadata does not record such a loss, so it is reported only while the broker's log contains
   * the evidence, and for at most a day.
   */
  public List<Problem> diagnoseLostRecords() {
    List<Problem> problems = new ArrayList<>();
    for (PodState pod : context.kafkaPods()) {
      List<String> emptied = findEmptiedPartitions(context.log(pod));
      List<String> replicated = Partition.names(context
          .kafka()
          .partitions(each -> emptied.contains(each.name()) && each.replicas().size() > 1));
      List<String> single =
          emptied.stream().filter(name -> !replicated.contains(name)).toList();
      String restore = new BackupAdvice(context).forLostRecords().orElse("");
      if (!single.isEmpty()) {
        problems.add(TopicMessages.lostRecords(pod.name(), NameLists.joinNames(single), restore));
      }
      if (!replicated.isEmpty()) {
        problems.add(
            TopicMessages.emptyLeader(pod.name(), NameLists.joinNames(replicated), restore));
      }
    }
    return problems;
  }

  /**
   * Returns the partitions that lost their records: the broker created the replica and became
   * leader at offset 0 without following another leader first. Leader epoch 0 is excluded, because
   * it indicates a new partition.
   */
  private List<String> findEmptiedPartitions(FailureLog log) {
    Set<String> created = new HashSet<>();
    Set<String> emptied = new TreeSet<>();
    log.matchesSince(context.time().minus(LOOKBACK), REPLICA_EVENT)
        .map(FailureLog.TimedMatch::match)
        .forEachOrdered(event -> {
          if (event.group(1) != null) {
            created.add(event.group(1));
          } else if (event.group(5) != null) {
            created.remove(event.group(5));
          } else if (created.remove(event.group(2))
              && !event.group(3).equals("0")
              && event.group(4).equals("0")) {
            emptied.add(event.group(2));
          }
        });
    return List.copyOf(emptied);
  }

  /**
   * Returns how to delete an absent topic that has reappeared. A periodic pass never deletes
   * records.
   */
  static String deletionStep(Provisioning provisioning, String topic) {
    if (!provisioning.isContinuous()) {
      return Correction.step(provisioning);
    }
    // The option is a regular expression, in which a dot would match other topics too.
    String pattern = topic.contains(".") ? "'" + topic.replace(".", "[.]") + "'" : topic;
    return "run "
        + new PodCommands(provisioning.context())
            .tool("kafka-topics", "", "--delete --topic " + pattern);
  }

  /** Reports the topics whose real replicas survive fewer failures than they should. */
  public List<Problem> diagnoseFragileTopics() {
    return new ReplicationRisks(context, moves).diagnose();
  }

  public Optional<Problem> diagnoseUndeclaredTopics() {
    List<String> names = provisioning.undeclaredTopics();
    return names.isEmpty() || !context.committed().isGenerated()
        ? Optional.empty()
        : Optional.of(TopicMessages.undeclaredTopics(names));
  }
}
