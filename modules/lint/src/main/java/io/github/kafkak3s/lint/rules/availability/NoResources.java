package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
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
        && LimitRanges.of(reporter.bundle(), workload).defaultLimit("memory").isEmpty()) {
      reporter
          .at(
              workload.locationOfPodSpecField("containers"),
              "%s sets no memory %s for the %s %s"
                  .formatted(
                      workload.quotedName(),
                      isFirst ? "request or limit" : "limit",
                      unlimited.size() == 1 ? "container" : "containers",
                      Texts.quoteAll(unlimited)))
          .severity(isFirst ? Severity.WARNING : Severity.INFO)
          .consequence(
              isFirst
                  ? "when the node runs out of memory, these pods are killed first"
                  : "a container without a limit can use up the memory of its node")
          .help(
              "set resources.requests.memory and resources.limits.memory. For the Kafka container, use twice the heap size");
    }
  }

  private static boolean hasMemorySetting(YamlNode holder, String kind) {
    return !holder.textAt("resources", kind, "memory").isEmpty();
  }
}
