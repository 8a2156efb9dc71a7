package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * KK9004: reports a workload that lacks the recommended labels or whose selector also matches other
 * pods.
 */
public final class NoStandardLabels implements LintRule {
  private static final String STANDARD_LABEL_PREFIX = "app.kubernetes.io/";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Optional<Workload> first = bundle.kafkaWorkloads().stream().findFirst();
    if (first.isEmpty()) {
      return;
    }
    Workload workload = first.get();
    Optional<Workload> other = otherSelectedWorkload(bundle, workload);
    boolean isLabelled = Stream.of(workload.object().labels(), workload.podLabels())
        .flatMap(labels -> labels.keySet().stream())
        .anyMatch(label -> label.startsWith(STANDARD_LABEL_PREFIX));
    if (isLabelled && other.isEmpty()) {
      return;
    }
    String selector = describeSelector(workload);
    Reporter.FindingBuilder report = reporter
        .at(
            workload.object().keyLocationOf("metadata"),
            isLabelled
                ? "the selector %s also matches the pods of %s"
                    .formatted(selector, other.get().object().quotedName())
                : "the pods have no app.kubernetes.io labels, and their selector is only %s"
                    .formatted(selector))
        .consequence(
            "a Service or PodDisruptionBudget with this selector also matches other pods with the same label, such as an exporter")
        .help(
            "add the labels app.kubernetes.io/name, app.kubernetes.io/instance and app.kubernetes.io/component. Then select by labels that only these pods have. The selector of an existing StatefulSet cannot be changed");
    other.ifPresent(
        each -> report.related(each.object().location(), "the selector also matches these pods"));
  }

  private static Optional<Workload> otherSelectedWorkload(ManifestModel bundle, Workload workload) {
    Selector selector = Selector.of(workload.object().node().at("spec", "selector"));
    return selector.isEmpty()
        ? Optional.empty()
        : bundle.workloads().stream()
            .filter(other -> !other.equals(workload))
            .filter(other -> K8sObject.mayBeSameNamespace(
                other.object().namespace(), workload.object().namespace()))
            .filter(other -> selector.matches(other.podLabels()))
            .findFirst();
  }

  private static String describeSelector(Workload workload) {
    Map<String, String> labels =
        K8sObject.toStringMap(workload.object().node().at("spec", "selector", "matchLabels"));
    return labels.isEmpty()
        ? "an expression"
        : labels.entrySet().stream()
            .map(label -> Texts.quote(label.getKey() + ": " + label.getValue()))
            .collect(Collectors.joining(", "));
  }
}
