package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.lint.rules.quorum.DynamicVoters;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.ReadinessAnalyzer;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;

/**
 * KK5001: reports a startup deadlock in which pods need each other's DNS names to become ready, but
 * the Service publishes DNS names only for ready pods.
 */
public final class PeersNotPublished implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    ReadinessAnalyzer.findServiceCausingDeadlock(node, reporter.bundle().dns())
        .ifPresent(service -> report(reporter, service, node));
    if (ReadinessAnalyzer.findProbeThatNeedsQuorum(node).isPresent()) {
      DynamicVoters.of(node, reporter.bundle())
          .filter(voters -> voters.count() > 1)
          .ifPresent(voters -> checkDynamicQuorum(node, voters, reporter));
    }
  }

  /** The voters of a dynamic quorum connect to each other at their advertised addresses. */
  private static void checkDynamicQuorum(KafkaNode node, DynamicVoters voters, Reporter reporter) {
    List<String> hosts = node.listeners().stream()
        .filter(NodeListener::isController)
        .flatMap(listener -> listener.advertisedAddress().stream())
        .map(ListenerAddress::host)
        .toList();
    ReadinessAnalyzer.findServiceHiding(hosts, node, reporter.bundle().dns())
        .ifPresent(service -> reporter
            .at(
                service.object(),
                service.object().keyLocationOf("spec"),
                "%s routes only to ready pods, but the controllers of %s need this Service to form a quorum"
                    .formatted(service.object().quotedName(), node.workload().quotedName()))
            .severity(Severity.WARNING)
            .related(voters.bootstrapServers().definitionLocation(), "the voters")
            .consequence(
                "when no pod is ready, the voters cannot resolve each other's names, so the cluster does not start")
            .help("set publishNotReadyAddresses: true"));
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
