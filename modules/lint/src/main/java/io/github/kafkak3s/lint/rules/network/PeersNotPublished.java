package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.ReadinessAnalyzer;
import io.github.kafkak3s.manifests.objects.Service;

/**
 * KK5001: reports a startup deadlock in which pods need each other's DNS names to become ready, but
 * the Service publishes DNS names only for ready pods.
 */
public final class PeersNotPublished implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    ReadinessAnalyzer.findServiceCausingDeadlock(node, reporter.bundle().dns())
        .ifPresent(service -> report(reporter, service, node));
  }

  private static void report(Reporter reporter, Service service, KafkaNode node) {
    boolean isAlone = node.voters().orElseThrow().voters().size() == 1;
    reporter
        .at(
            service.object(),
            service.object().keyLocationOf("spec"),
            "Service \"%s\" routes only to ready pods, but the %s of %s %s this Service in order to become ready"
                .formatted(
                    service.name(),
                    isAlone ? "pod" : "pods",
                    node.workload().quotedName(),
                    isAlone ? "needs" : "need"))
        .related(node.voters().orElseThrow().property().definitionLocation(), "the voters")
        .consequence(
            isAlone
                ? "the broker connects to its controller at the address in controller.quorum.voters. That address "
                    + (service.isHeadless() ? "does not resolve" : "refuses connections")
                    + " until the pod is ready. The pod therefore never becomes ready"
                : "the pods cannot resolve each other's names, so no quorum forms and no pod "
                    + "becomes ready")
        .help("set publishNotReadyAddresses: true"
            + (isAlone ? ", or use localhost as the host in controller.quorum.voters" : ""));
  }
}
