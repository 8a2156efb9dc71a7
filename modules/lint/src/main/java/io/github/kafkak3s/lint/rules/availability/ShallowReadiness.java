package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Probe;
import java.util.Optional;

/**
 * KK7003: reports pods that become ready before their replicas are in sync. A rolling update moves
 * on to the next pod as soon as a pod is ready.
 */
public final class ShallowReadiness implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    K8sObject object = node.workload().object();
    Optional<Probe> readiness = Probe.of(node.container(), "readinessProbe");
    boolean isAlone =
        reporter.bundle().clusterOf(node).filter(KafkaCluster::isSingleNode).isPresent();
    String addProbe = "add a readinessProbe with tcpSocket on the %s's port"
        .formatted(node.isDedicatedController() ? "controller" : "broker");
    if (isAlone) {
      if (readiness.isEmpty()) {
        reporter
            .at(
                node.workload().locationOfPodSpecField("containers"),
                "the pods of " + object.quotedName() + " have no readiness probe")
            .consequence("Services route clients to a broker that is still starting")
            .help(addProbe + new ProbePrerequisites(node, reporter.bundle()).help());
      }
    } else if (readiness.isEmpty()) {
      report(
          reporter,
          node.workload().locationOfPodSpecField("containers"),
          node,
          "have no readiness probe",
          addProbe + ", and set minReadySeconds: 30"
              + new ProbePrerequisites(node, reporter.bundle()).help());
    } else if (!readiness.get().isExec() && !object.node().has("spec", "minReadySeconds")) {
      report(
          reporter,
          readiness.get().location(),
          node,
          "count as ready as soon as their port opens, because minReadySeconds is not set",
          "set minReadySeconds: 30 in the spec of the " + object.kind());
    }
  }

  private static void report(
      Reporter reporter, SourceLocation location, KafkaNode node, String problem, String help) {
    reporter
        .at(location, "the pods of %s %s".formatted(node.workload().quotedName(), problem))
        .consequence(
            node.isDedicatedController()
                ? "a rolling update restarts the next controller before the previous one has rejoined the quorum. During that time, the quorum has no leader"
                : "a rolling update restarts the next broker while partitions are still under-replicated, so writes with acks=all fail")
        .help(help);
  }
}
