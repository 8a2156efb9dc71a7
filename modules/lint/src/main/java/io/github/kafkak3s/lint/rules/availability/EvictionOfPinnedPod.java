package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;

/**
 * KK7018: reports pods that are evicted from an unreachable node although their node-local volume
 * prevents them from running anywhere else.
 */
public final class EvictionOfPinnedPod implements TemplateRule {
  private static final String UNREACHABLE_TAINT = "node.kubernetes.io/unreachable";
  private static final String TOLERATION_SECONDS = "tolerationSeconds";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Workload workload = node.workload();
    Optional<LogDirectory> local = node.logDirectories().stream()
        .filter(directory -> directory.kind() != LogDirectory.Kind.EMPTY_DIR)
        .filter(directory -> directory.storageClass().isPresent())
        .filter(directory ->
            reporter.bundle().storageClass(directory.storageClass()).pinsPodToNode())
        .findFirst();
    Optional<YamlMap> toleration = findUnreachableToleration(workload);
    boolean isEvicted = toleration.map(each -> each.has(TOLERATION_SECONDS)).orElse(true);
    if (local.isPresent() && isEvicted && !workload.object().hasKind("DaemonSet")) {
      report(reporter, workload, local.get(), toleration);
    }
  }

  private static void report(
      Reporter reporter, Workload workload, LogDirectory directory, Optional<YamlMap> toleration) {
    SourceLocation location = toleration
        .map(each -> each.at(TOLERATION_SECONDS).location())
        .orElse(workload.podSpecLocation());
    reporter
        .at(
            location,
            ("the pods of %s are evicted %s s after their node becomes unreachable, but their volumes of the")
                    .formatted(
                        workload.quotedName(),
                        toleration.map(each -> each.textAt(TOLERATION_SECONDS)).orElse("300"))
                + " storage class " + Texts.quote(directory.storageClass().orElse(""))
                + " exist only on that node")
        .related(directory.volumeLocation(), "the volume")
        .consequence(
            "after a network outage, the kubelet kills brokers that were still running. They then restart on the same node, so the eviction gains nothing")
        .help(
            toleration.isPresent()
                ? "remove tolerationSeconds from the tolerations of unreachable and not-ready nodes"
                : "add tolerations for " + UNREACHABLE_TAINT
                    + " and node.kubernetes.io/not-ready with the effect NoExecute, without "
                    + "tolerationSeconds");
  }

  /** Returns the pod template's toleration for the unreachable-node taint. */
  private static Optional<YamlMap> findUnreachableToleration(Workload workload) {
    for (YamlNode each : workload.podSpec().itemsAt("tolerations")) {
      String effect = each.textAt("effect");
      String key = each.textAt("key");
      boolean isMatch = key.equals(UNREACHABLE_TAINT)
          || key.isEmpty() && each.textAt("operator").equals("Exists");
      if (each instanceof YamlMap map
          && isMatch
          && (effect.isEmpty() || effect.equals("NoExecute"))) {
        return Optional.of(map);
      }
    }
    return Optional.empty();
  }
}
