package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.InternalTopicNames;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.TopicSettings;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports internal topics that still have an old value of a broker setting. Kafka copies these
 * settings into a topic only when it creates the topic.
 */
public record InternalTopicProblems(StatusContext context) {
  private static final String MIN_ISR = "min.insync.replicas";

  public List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    InternalTopicNames.BY_PROPERTY_PREFIX.forEach((prefix, topic) -> {
      compare(prefix + "min.isr", topic, MIN_ISR).ifPresent(problems::add);
      compare(prefix + "segment.bytes", topic, "segment.bytes").ifPresent(problems::add);
    });
    return problems;
  }

  private Optional<Problem> compare(String property, String topic, String setting) {
    String live =
        context.kafka().topics().configs().getOrDefault(topic, Map.of()).get(setting);
    if (live == null) {
      return Optional.empty();
    }
    return context.committed().brokers().stream()
        .flatMap(broker -> broker.declaredConfig().findExplicit(property).stream())
        .findFirst()
        .flatMap(NodeProperty::value)
        .filter(wanted -> !TopicSettings.areEqual(wanted, live))
        .filter(wanted -> !setting.equals(MIN_ISR) || staysWritable(topic, wanted))
        .map(wanted -> Problem.warning("Topic %s still has %s=%s, but the manifests set %s to %s"
                .formatted(topic, setting, live, property, wanted))
            .withHelp(
                "Kafka applies that setting only when it creates the topic. To change the topic, run "
                    + new PodCommands(context)
                        .tool(
                            "kafka-configs",
                            "",
                            "--alter --entity-type topics --entity-name %s --add-config %s=%s"
                                .formatted(topic, setting, wanted)))
            .withRule("KK9516"));
  }

  private boolean staysWritable(String topic, String minIsr) {
    return context.kafka().partitions(each -> each.topic().equals(topic)).stream()
        .allMatch(each -> each.replicas().size() - each.outOfSyncReplicas().size()
            >= Digits.parseOrMinusOne(minIsr, 4));
  }
}
