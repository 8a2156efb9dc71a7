package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.ReadinessAnalyzer;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;
import java.util.Optional;

/**
 * The changes that must accompany a readiness or startup probe on a broker's port. That port opens
 * only once the quorum has formed, so the quorum must not depend on ready pods (KK5001, KK5008).
 */
public record ProbePrerequisites(KafkaNode node, ManifestModel bundle) {
  /** Returns the sentences to append to advice that points an existing probe to a broker's port. */
  String helpFor(Probe probe) {
    return probe.field().equals("livenessProbe") ? "" : help();
  }

  /** Returns the sentences to append to the advice, or an empty string if nothing is missing. */
  String help() {
    return help(mayBeOneOfUnknownVoters());
  }

  /** Returns the sentences to append to advice that makes each pod of the workload a voter. */
  public String helpForMoreVoters() {
    return ReadinessAnalyzer.findProbeThatNeedsQuorum(node).isPresent() ? help(true) : "";
  }

  private String help(boolean isEachPodVoter) {
    if (node.isDedicatedController() || node.usesZooKeeper()) {
      return "";
    }
    String steps = findServiceHidingVoters(isEachPodVoter)
        .map(service ->
            ". Set publishNotReadyAddresses: true in the " + service.object().quotedName())
        .orElse("");
    if (needsParallelStart(isEachPodVoter)) {
      steps +=
          ". Set podManagementPolicy: Parallel. In a running cluster, first delete the StatefulSet with --cascade=orphan, because that field is immutable";
    }
    return steps.isEmpty()
        ? ""
        : ". Warning: a probe on the broker's port passes only with a quorum, so the cluster cannot start without the following"
            + steps;
  }

  private boolean needsParallelStart(boolean isEachPodVoter) {
    return node.workload().startsPodsInOrder()
        && (isEachPodVoter
            || ReadinessAnalyzer.needsLaterPodsForQuorum(
                bundle.nodesOf(node.workload()), node.voterList().size()));
  }

  private Optional<Service> findServiceHidingVoters(boolean isEachPodVoter) {
    if (!isEachPodVoter) {
      return ReadinessAnalyzer.findServiceHidingVoters(node, bundle.dns());
    }
    List<Service> own = bundle.services().stream().filter(node::isSelectedBy).toList();
    return own.stream()
        .filter(Service::isHeadless)
        .findFirst()
        .or(() -> own.stream().findFirst())
        .filter(service -> !service.publishesNotReadyAddresses());
  }

  private boolean mayBeOneOfUnknownVoters() {
    boolean mayBeController =
        node.isController() || node.declaredConfig().value("process.roles").isEmpty();
    return node.voterList().isEmpty() && mayBeController;
  }
}
