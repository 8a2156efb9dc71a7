package io.github.kafkak3s.operations.importer;

import static io.github.kafkak3s.operations.importer.KafkaYamlComposer.AGENT;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.operations.importer.comparison.Difference;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Sets {@code spec.agent} in a draft that is otherwise complete. */
final class AgentField {
  private AgentField() {}

  /**
   * Sets the requested value. Without a request, the agent is off unless an imported value needs
   * it.
   *
   * @param linter returns the compiler and lint findings for a kafka.yaml text
   * @return the reason, if the agent was turned on without a request
   */
  static Optional<Difference> put(
      KafkaYamlDraft draft, Optional<Boolean> requested, Function<String, List<Finding>> linter) {
    draft.put(requested.orElse(false), AGENT);
    draft.addComment(
        "With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).",
        AGENT);
    if (requested.isPresent()) {
      return Optional.empty();
    }
    Optional<Finding> need = linter.apply(draft.toYaml()).stream()
        .filter(finding -> finding.rule().equals(InputRules.NEEDS_AGENT))
        .findFirst();
    if (need.isEmpty()) {
      return Optional.empty();
    }
    String reason = "The file has agent: true, because %s (%s)."
        .formatted(need.get().message(), InputRules.NEEDS_AGENT.id());
    draft.put(true, AGENT);
    draft.addComment(reason, AGENT);
    return Optional.of(new Difference(Harm.OTHER, AGENT, reason));
  }
}
