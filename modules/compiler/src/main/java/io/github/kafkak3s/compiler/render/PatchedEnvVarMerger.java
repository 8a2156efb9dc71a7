package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.core.diagnostics.InputRules.PATCH_FAILED;

import io.github.kafkak3s.compiler.spec.PatchOperation;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Handles environment variables that a patch adds to a container, but that the container's
 * {@code env NAME=…} command would override. If a variable holds a list, such as
 * {@code KAFKA_OPTS}, the patched value is appended to the value in the command. Any other
 * overridden variable is reported as a finding.
 *
 * @param appendsListValues whether to append list-valued variables; false for bundles with an older
 *     defaults version, so that their pods do not restart
 */
record PatchedEnvVarMerger(boolean appendsListValues, Findings findings) {
  /** The separator of each list-valued variable. */
  private static final Map<String, String> LIST_SEPARATORS =
      Map.of("KAFKA_OPTS", " ", "CLASSPATH", ":");

  /** The kafka.yaml field that controls each environment variable of the Kafka container. */
  private static final Map<String, String> SPEC_FIELDS_BY_VARIABLE =
      Map.of("KAFKA_OPTS", "jvmOptions", "KAFKA_HEAP_OPTS", "heap", "KAFKA_LOG4J_OPTS", "logging");

  /**
   * Returns the patch operations that append patched variables to container commands.
   *
   * @param locationOf returns the source location of the patch that sets a variable
   */
  List<PatchOperation> buildMergeOperations(
      YamlNode object, Function<String, SourceLocation> locationOf) {
    List<PatchOperation> operations = new ArrayList<>();
    for (String field : List.of("initContainers", "containers")) {
      List<YamlNode> containers = object.itemsAt("spec", "template", "spec", field);
      for (int i = 0; i < containers.size(); i++) {
        String command = "/spec/template/spec/%s/%s/command/".formatted(field, i);
        mergeContainerVariables(containers.get(i), command, locationOf, operations);
      }
    }
    return operations;
  }

  private void mergeContainerVariables(
      YamlNode container,
      String pointer,
      Function<String, SourceLocation> locationOf,
      List<PatchOperation> operations) {
    List<YamlScalar> command = container.scalarsAt("command");
    boolean isEnv = !command.isEmpty() && command.get(0).text().equals(Containers.ENV_BINARY);
    for (YamlNode variable : container.itemsAt("env")) {
      String name = variable.textAt("name");
      String reference = "$(" + name + ")";
      String value = variable.at("valueFrom") == null ? variable.textAt("value") : reference;
      for (int i = 1; isEnv && i < command.size(); i++) {
        String word = command.get(i).text();
        if (!word.startsWith(name + "=") || word.contains(reference) || word.contains(value)) {
          continue;
        }
        if (appendsListValues && LIST_SEPARATORS.containsKey(name)) {
          String both = word + LIST_SEPARATORS.get(name) + reference;
          operations.add(new PatchOperation(
              locationOf.apply(name), PatchOperation.Kind.REPLACE, pointer + i, "", both));
        } else {
          reportOverriddenVariable(
              container.textAt("name"), name, pointer + i, locationOf.apply(name));
        }
      }
    }
  }

  private void reportOverriddenVariable(
      String container, String name, String pointer, SourceLocation location) {
    String help = container.equals("kafka") && SPEC_FIELDS_BY_VARIABLE.containsKey(name)
        ? "set " + SPEC_FIELDS_BY_VARIABLE.get(name) + " in kafka.yaml instead"
        : "patch " + pointer + " instead";
    findings.add(new Finding(
        PATCH_FAILED,
        Severity.WARNING,
        location,
        ("the patched environment variable %s has no effect, because the command of the "
                + "container \"%s\" overrides it")
            .formatted(name, container),
        LIST_SEPARATORS.containsKey(name)
            ? help
                + ". Alternatively, change spec.restart. This restarts the pods with the plugin's newer"
                + " defaults, which append your value instead of overriding it"
            : help));
  }
}
