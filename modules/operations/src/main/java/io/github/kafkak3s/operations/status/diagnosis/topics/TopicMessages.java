package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;

/** The messages about topics. */
final class TopicMessages {
  private TopicMessages() {}

  static Problem morePartitions(StatusContext context, String topic, int live, int declared) {
    Advice advice = new Advice(context);
    return Problem.warning("Topic \"" + topic + "\" has " + live
            + " partitions, but kafka.yaml declares " + declared
            + ". The provisioner reports this as a failure, and applies all other changes")
        .withHelp(
            "keep the extra partitions, because Kafka cannot remove them",
            advice.edit("set topics." + topic + ".partitions to " + live))
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem moreReplicas(StatusContext context, String topic, int live, int declared) {
    Advice advice = new Advice(context);
    return Problem.warning(
            "Topic \"" + topic + "\" has " + live + " replicas, but kafka.yaml declares " + declared
                + ". The provisioner reports this as a failure, and applies all other changes")
        .withHelp(
            advice.edit("set topics." + topic + ".replicationFactor to " + live),
            "if you want fewer replicas, deploy that change first. Then lower"
                + " replicationFactor in a separate commit")
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem lostRecords(String pod, String partitions, String restoreAdvice) {
    return Problem.warning(
            pod + " started with an empty disk. These partitions had no other replica, so"
                + " their records are lost: " + partitions)
        .withHelp(
            restoreAdvice,
            "restart the consumers of these partitions, because the offsets begin at 0 again",
            "raise the replication factor to survive the next loss of a disk")
        .withRule("KK3503");
  }

  static Problem emptyLeader(String pod, String partitions, String restoreAdvice) {
    return Problem.warning(pod + " started with an empty disk and became the leader of these"
            + " partitions, so their other replicas are truncated too: " + partitions)
        .withHelp(
            "if a broker with such a replica is still down, copy its disk before it starts",
            restoreAdvice,
            "restart the consumers of these partitions, because the offsets begin at 0 again");
  }

  static Problem missingTopic(String topicsWithVerb, String correction) {
    return Problem.error("The " + topicsWithVerb
            + " not exist in Kafka, although declared in kafka.yaml. Clients cannot"
            + " produce to or consume from a missing topic")
        .withHelp(
            "recreating a deleted topic does not bring back its records. To recreate the topic, "
                + correction);
  }

  static Problem topicNotDeleted(String topic, String deletion) {
    return Problem.warning("Topic \"" + topic
            + "\" still exists, although kafka.yaml declares it with \"state: absent\"")
        .withHelp(
            "to keep the topic, remove the declaration from kafka.yaml",
            "to delete the topic and all its records, first stop any client that"
                + " recreates it. Then " + deletion);
  }

  static Problem fewerPartitions(String topic, int live, int declared, String correction) {
    return Problem.warning("Topic \"" + topic + "\" has only " + live + " of the " + declared
            + " partitions that kafka.yaml declares. It was probably deleted and then"
            + " recreated by a client")
        .withHelp("to add the partitions, " + correction);
  }

  static Problem topicConfig(
      String topic,
      String setting,
      String live,
      String declared,
      String retentionWarning,
      String correction) {
    return Problem.warning("The setting " + setting + " of topic \"" + topic
            + "\" was changed by hand. Its value is \"" + live + "\", but kafka.yaml declares \""
            + declared + "\"")
        .withHelp(
            retentionWarning,
            "to keep the current value, write it into kafka.yaml",
            "to go back to the value in kafka.yaml, " + correction);
  }

  static Problem undeclaredSetting(String topic, String setting, String live, String outlook) {
    return Problem.warning("Topic \"" + topic + "\" has the setting " + setting + "=" + live
            + ", which kafka.yaml does not declare")
        .withHelp(
            outlook,
            "to keep the setting, add \"" + setting + ": " + live + "\" to topics." + topic
                + ".config" + CommittedManifests.APPLY_EDIT_ADVICE);
  }

  static Problem largeSegments(String edits) {
    return Problem.info("Smaller segments would shorten the recovery after a power cut by minutes")
        .withHelp(
            "with smaller segments, records expire closer to their retention limits, and so sooner than now",
            edits)
        .withTraits(Trait.NOTICE);
  }

  static Problem undeclaredTopics(List<String> topics) {
    return Problem.info(
            "kafka.yaml does not declare the " + NameLists.nounWithQuotedNames("topic", topics))
        .withHelp(Advice.ADOPT)
        .withTraits(Trait.NOTICE);
  }
}
