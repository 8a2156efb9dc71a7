package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;

/** The messages of {@link ReplicationRisks}. */
final class ReplicationMessages {
  private static final String REASSIGN = "kafka-reassign-partitions";

  private ReplicationMessages() {}

  /** Where the replication factor of a topic comes from, which determines how to raise it. */
  enum Origin {
    APPLICATION,
    KAFKA_YAML,
    KAFKA
  }

  private static String subject(List<String> topics) {
    return "The " + NameLists.nounWithQuotedNames("topic", topics)
        + (topics.size() == 1 ? " has" : " have");
  }

  static Problem fragileTopics(
      StatusContext context, List<String> topics, Origin origin, boolean hasOneReplica) {
    String cause = hasOneReplica
        ? " only one replica. A restart of a broker takes partitions offline, and a lost disk loses their records"
        : " no more replicas than min.insync.replicas, so writes fail while a broker restarts";
    return Problem.warning(subject(topics) + cause)
        .withHelp(
            origin == Origin.APPLICATION
                ? "make the application create its topics with one replica more than min.insync.replicas. In Kafka Streams, set replication.factor"
                : "",
            addReplicas(context, origin),
            hasOneReplica
                ? ""
                : "if every broker already has a replica, add a broker. A lower min.insync.replicas also helps, but an acknowledged record can then be on fewer disks")
        .withRule(hasOneReplica ? "KK3503" : "KK3501");
  }

  private static String addReplicas(StatusContext context, Origin origin) {
    if (origin == Origin.KAFKA_YAML) {
      return "set the topic's replicationFactor" + CommittedManifests.APPLY_EDIT_ADVICE
          + ". The provisioner then adds the replicas";
    }
    if (origin == Origin.APPLICATION && context.committed().isGenerated()) {
      return "to repair an existing topic, declare it with all its settings, as the status goal prints it with -Dkafka-k3s.adopt. "
          + "Then raise its replicationFactor, and the provisioner adds the replicas";
    }
    return "add replicas to an existing topic with " + REASSIGN;
  }

  /**
   * Describes topics whose settings break a guarantee.
   *
   * @param guarantee the field of kafka.yaml
   */
  static Problem weakSettings(List<String> topics, String guarantee) {
    return Problem.warning(subject(topics) + " settings that break " + guarantee)
        .withHelp(
            "declare the topic with all its settings, as the status goal prints it with -Dkafka-k3s.adopt. "
                + "The generate goal then prints the settings that meet the guarantee",
            "for an internal topic, use %s and kafka-configs instead".formatted(REASSIGN))
        .withRule("KK3508");
  }

  /**
   * Describes topics with several replicas in one zone, or on one Kubernetes node.
   *
   * @param effect the effect of the failures, such as {@code stops writes}
   */
  static Problem sharedDomain(List<String> topics, boolean isZone, int failures, String effect) {
    String domain = isZone ? "zone" : "Kubernetes node";
    String lost = failures == 1 ? "one " + domain : failures + " " + domain + "s";
    return Problem.warning("%s replicas that share a %s, so losing %s %s"
            .formatted(subject(topics), domain, lost, effect))
        .withHelp(
            isZone
                ? "move the replicas to brokers in different zones with %s. Its option --generate proposes such a placement"
                    .formatted(REASSIGN)
                : "run each broker on its own Kubernetes node, or move the replicas with "
                    + REASSIGN)
        .withRule("KK3508");
  }
}
