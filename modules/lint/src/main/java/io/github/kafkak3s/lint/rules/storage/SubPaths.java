package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines whether all pods of a workload mount the same directory of a volume. */
final class SubPaths {
  private static final Pattern VARIABLE_REFERENCE = Pattern.compile("\\$\\(([^()]*)\\)");
  private static final Pattern LABEL_OR_ANNOTATION =
      Pattern.compile("metadata\\.(labels|annotations)\\['(.*)'\\]");

  private SubPaths() {}

  /**
   * Returns a mount's {@code subPath} or its expanded {@code subPathExpr}. Returns empty if the
   * expression refers to a variable that may differ between pods, such as the pod's name or uid.
   */
  static Optional<String> findCommonSubPath(KafkaNode node, Mount mount) {
    String expression = mount.node().textAt("subPathExpr");
    return expression.isEmpty()
        ? Optional.of(mount.subPath())
        : expand(expression, commonVariables(node));
  }

  /**
   * Returns the variables that have the same value in every pod of a node's workload. An unknown
   * value is replaced with a placeholder that is specific to the workload.
   */
  private static Map<String, String> commonVariables(KafkaNode node) {
    Map<String, String> common = new HashMap<>();
    for (EnvVariable variable : node.environment().all()) {
      boolean isCommon = switch (variable.source()) {
        case LITERAL -> expand(variable.rawValue(), common).isPresent();
        case FIELD -> isCommonField(node, fieldPathOf(node, variable.name()));
        case CONFIG_MAP, SECRET -> true;
        // These sources hide the value that the kubelet uses for the expansion.
        case POD, SCRIPT -> false;
      };
      if (isCommon) {
        String placeholder =
            "<%s of %s>".formatted(variable.name(), node.workload().object().id());
        common.put(variable.name(), variable.value().orElse(placeholder));
      }
    }
    return common;
  }

  private static String fieldPathOf(KafkaNode node, String variable) {
    return node.container().env().stream()
        .filter(entry -> entry.name().equals(variable))
        .map(entry -> entry.node().textAt("valueFrom", "fieldRef", "fieldPath"))
        .reduce("", (earlier, later) -> later);
  }

  /** Returns whether a downward API field has the same value in every pod of a node's workload. */
  private static boolean isCommonField(KafkaNode node, String fieldPath) {
    Matcher entry = LABEL_OR_ANNOTATION.matcher(fieldPath);
    return entry.matches()
        ? node.workload().template().at("metadata", entry.group(1), entry.group(2)) != null
        : fieldPath.equals("metadata.namespace") || fieldPath.equals("spec.serviceAccountName");
  }

  /** Expands each {@code $(NAME)} in a text. Returns empty if a variable is not in the map. */
  private static Optional<String> expand(String text, Map<String, String> variables) {
    Matcher references = VARIABLE_REFERENCE.matcher(text);
    if (!references.results().allMatch(found -> variables.containsKey(found.group(1)))) {
      return Optional.empty();
    }
    return Optional.of(
        references.replaceAll(found -> Matcher.quoteReplacement(variables.get(found.group(1)))));
  }
}
