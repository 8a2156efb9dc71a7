package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.lint.rules.quorum.DynamicVoters;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.ReadinessAnalyzer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Probe;
import java.util.Optional;

/**
 * KK5008: reports a deadlock under {@code OrderedReady}, in which the first pod waits for voters
 * whose pods are not yet created.
 */
public final class OrderedStart implements TemplateRule {
  private static final String POD_MANAGEMENT_POLICY_FIELD = "podManagementPolicy";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Optional<Probe> probe = ReadinessAnalyzer.findProbeThatNeedsQuorum(node);
    if (probe.isEmpty() || !node.workload().startsPodsInOrder()) {
      return;
    }
    Optional<DynamicVoters> dynamic = DynamicVoters.of(node, reporter.bundle());
    int voters = dynamic.map(DynamicVoters::count).orElse(node.voterList().size());
    if (!ReadinessAnalyzer.needsLaterPodsForQuorum(
        reporter.bundle().nodesOf(node.workload()), voters)) {
      return;
    }
    K8sObject object = node.workload().object();
    NodeProperty quorum = dynamic
        .map(DynamicVoters::bootstrapServers)
        .orElseGet(() -> node.voters().orElseThrow().property());
    Reporter.FindingBuilder report = reporter
        .at(
            object.keyLocationOf("spec", POD_MANAGEMENT_POLICY_FIELD),
            "%s has podManagementPolicy: OrderedReady, but its first pod becomes ready only when %s of the %s controllers are running"
                .formatted(object.quotedName(), voters / 2 + 1, voters))
        .consequence(
            "the cluster never starts. The first pod waits for the other controllers, but Kubernetes creates the second pod only when the first is ready")
        .help(
            "set podManagementPolicy: Parallel. In a running cluster, first delete the StatefulSet "
                + "with --cascade=orphan, because the field is immutable")
        .related(probe.get().location(), "this probe passes only with a quorum")
        .related(quorum.definitionLocation(), "the voters");
    if (dynamic.isPresent() && !dynamic.get().areInitial()) {
      report
          .severity(Severity.WARNING)
          .consequence(
              "once the other controllers have joined the quorum, the cluster cannot start again after all its pods are deleted. Kubernetes creates only the first pod, which waits for the others");
    }
  }
}
