package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;

/**
 * KK7009: reports containers without a memory limit. A container that also lacks a memory request
 * is killed first when its node runs out of memory. If only a limit is set, Kubernetes also uses it
 * as the request.
 */
public final class NoResources implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Workload workload = node.workload();

    // Init containers are skipped, because they have exited by the time Kafka runs.
    List<String> unlimited = new ArrayList<>();
    for (Container container : workload.containers()) {
      if (!hasMemorySetting(container.node(), "limits")) {
        unlimited.add(container.name());
      }
    }
    boolean isFirst = unlimited.contains(node.container().name())
        && !hasMemorySetting(node.container().node(), "requests")
        && !hasMemorySetting(workload.podSpec(), "requests");
    if (!unlimited.isEmpty()
        && !hasMemorySetting(workload.podSpec(), "limits")
        && !hasDefaultMemoryLimit(workload, reporter.bundle())) {
      reporter
          .at(
              workload.locationOfPodSpecField("containers"),
              "%s has containers without a memory %s: %s"
                  .formatted(
                      workload.displayName(),
                      isFirst ? "request or limit" : "limit",
                      String.join(", ", unlimited)))
          .severity(isFirst ? Severity.WARNING : Severity.INFO)
          .consequence(
              isFirst
                  ? "when the node runs out of memory, these pods are killed first"
                  : "they can use up the memory of their node")
          .help(
              "set resources.requests.memory and resources.limits.memory, for Kafka to twice the heap");
    }
  }

  private static boolean hasMemorySetting(YamlNode holder, String kind) {
    return !holder.textAt("resources", kind, "memory").isEmpty();
  }

  /**
   * Returns whether a LimitRange gives containers a default memory limit, through its
   * {@code default} or {@code max} field.
   */
  private static boolean hasDefaultMemoryLimit(Workload workload, ManifestModel bundle) {
    return bundle.set().ofKind("LimitRange").stream()
        .filter(range ->
            K8sObject.mayBeSameNamespace(range.namespace(), workload.object().namespace()))
        .flatMap(range -> range.node().itemsAt("spec", "limits").stream())
        .anyMatch(limit -> limit.textAt("type").equals("Container")
            && (limit.at("default", "memory") != null || limit.at("max", "memory") != null));
  }
}
