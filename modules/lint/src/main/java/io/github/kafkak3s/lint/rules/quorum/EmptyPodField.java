package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.PropertyOrigin;
import io.github.kafkak3s.manifests.objects.Container.EnvEntry;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.Placeholders;
import java.util.Optional;

/** Finds a variable that is empty because it reads the pod's index or name from the wrong field. */
public final class EmptyPodField {
  private EmptyPodField() {}

  /** Returns help that corrects the field, if a setting may depend on such a variable. */
  public static Optional<String> findHelp(KafkaNode node, NodeProperty setting) {
    for (EnvEntry entry : node.container().env()) {
      String path = entry.node().textAt("valueFrom", "fieldRef", "fieldPath");
      Optional<String> intended = node.pod().findIntendedField(path);
      if (intended.isPresent() && mayDependOn(setting, entry.name(), node)) {
        return Optional.of(
            "change the fieldPath of %s to %s. The pod has no %s, so the variable is empty"
                .formatted(entry.name(), intended.get(), path));
      }
    }
    return Optional.empty();
  }

  private static boolean mayDependOn(NodeProperty setting, String variable, KafkaNode node) {
    boolean isComputed =
        setting.origin() == PropertyOrigin.SCRIPT || setting.origin() == PropertyOrigin.ARGUMENT;
    return setting.variable().map(EnvVariable::name).equals(Optional.of(variable))
        || Placeholders.findReferences(setting.rawValue()).stream()
            .anyMatch(reference -> reference.name().equals(variable))
        || isComputed && node.referencedVariableNames().contains(variable);
  }
}
