package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** KK9006: reports a bundle that exposes no Kafka metrics. */
public final class NoMetrics implements LintRule {
  /**
   * Suffixes of the kinds that scrape metrics, such as PodMonitor, ServiceMonitor and VMPodScrape.
   */
  private static final List<String> SCRAPER_KIND_SUFFIXES = List.of("Monitor", "Scrape", "Probe");

  /** Keywords that identify a metrics exporter in a name, image, port or environment variable. */
  private static final List<String> EXPORTER_KEYWORDS =
      List.of("exporter", "metrics", "prometheus", "jmx", "JMX", "javaagent", "jolokia");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Optional<SourceLocation> location = bundle.bundleLocation();
    if (location.isEmpty()
        || !reporter.hasAllObjectsOfKind("Pod")
        || bundle.set().objects().stream().anyMatch(NoMetrics::scrapesMetrics)
        || bundle.workloads().stream().anyMatch(NoMetrics::hasMetrics)) {
      return;
    }
    reporter
        .at(location.get(), "the manifests have no exporter, JMX port or monitor for Kafka metrics")
        .consequence(
            "under-replicated partitions, a full disk or a lost controller go unnoticed until clients fail")
        .help("add a metrics exporter, and an alert on under-replicated partitions");
  }

  private static boolean scrapesMetrics(K8sObject object) {
    return SCRAPER_KIND_SUFFIXES.stream().anyMatch(ending -> object.kind().endsWith(ending))
        || object.hasKind("Service") && hasPrometheusAnnotation(object.node());
  }

  private static boolean hasPrometheusAnnotation(YamlNode node) {
    return K8sObject.toStringMap(node.at("metadata", "annotations")).keySet().stream()
        .anyMatch(name -> name.startsWith("prometheus.io/"));
  }

  private static boolean hasMetrics(Workload workload) {
    return hasPrometheusAnnotation(workload.template())
        || hasExporterKeyword(workload.object().name())
        || workload.containers().stream().anyMatch(NoMetrics::hasMetrics);
  }

  private static boolean hasMetrics(Container container) {
    return hasExporterKeyword(container.name())
        || hasExporterKeyword(container.image().text())
        || Stream.of("env", "ports", "command", "args")
            .flatMap(field -> container.node().scalarsAt(field).stream())
            .anyMatch(scalar -> hasExporterKeyword(scalar.text()));
  }

  private static boolean hasExporterKeyword(String text) {
    return EXPORTER_KEYWORDS.stream().anyMatch(text::contains);
  }
}
