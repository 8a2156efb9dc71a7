package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.Locale;

/**
 * KK5004: reports pods with {@code enableServiceLinks} on, if Kubernetes would inject KAFKA_*
 * variables as soon as a Service gets a cluster IP. KK4011 covers Services that already have a
 * cluster IP.
 */
public final class ServiceLinks implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    boolean readsVariables = node.image().mapsAllKafkaVariables();
    if (!readsVariables
        || !node.isStartedByImageEntrypoint()
        || node.workload().podSpec().textAt("enableServiceLinks").equals("false")) {
      return;
    }
    for (Service service : reporter.bundle().services()) {
      if (hasKafkaPrefix(service.name())
          && K8sObject.mayBeSameNamespace(service.object().namespace(), node.namespace())) {
        reporter
            .at(
                node.workload().podSpecLocation(),
                "%s has enableServiceLinks turned on, so Kubernetes can inject environment variables for the Service \"%s\""
                    .formatted(node.workload().object().quotedName(), service.name()))
            .related(service.object().location(), "the Service")
            .severity(
                node.image().isConfluent() && service.name().equals("kafka")
                    ? Severity.WARNING
                    : Severity.INFO)
            .consequence("if the Service is ever recreated with a cluster IP, Kubernetes injects "
                + service.name().replace('-', '_').toUpperCase(Locale.ROOT)
                + "_PORT and similar variables. The image turns them into Kafka settings")
            .help("set enableServiceLinks: false");
        break;
      }
    }
  }

  /**
   * Returns whether a Service's variables would start with {@code KAFKA_}, which the Apache and
   * Confluent images convert to properties.
   */
  private static boolean hasKafkaPrefix(String service) {
    return service.equals("kafka") || service.startsWith("kafka-");
  }
}
