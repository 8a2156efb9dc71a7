package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.lint.rules.availability.ProbePrerequisites;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * KK2101: reports pods of one workload that share a node id. KK2115 covers overlaps between
 * workloads.
 */
public final class DuplicateNodeId implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    Map<Integer, KafkaNode> byId = new HashMap<>();
    // The lint model represents a DaemonSet as one pod, but a real DaemonSet runs a pod on every
    // eligible Kubernetes node, so those pods share the node id.
    int hosts = reporter.bundle().context().schedulableNodes().map(List::size).orElse(-1);
    boolean isOnEach = workload.object().hasKind("DaemonSet")
        && (hosts < 0 || hosts > 1)
        && Set.of(NodeRequirements.OPERATING_SYSTEM_LABEL)
            .containsAll(NodeRequirements.of(workload).labels());
    for (KafkaNode node : reporter.bundle().nodesOf(workload)) {
      KafkaNode first =
          node.nodeId().map(id -> isOnEach ? node : byId.putIfAbsent(id, node)).orElse(null);
      if (first != null && node.nodeIdProperty().isPresent()) {
        boolean isOnlyVoter = node.isController()
            && node.voters()
                .filter(voters -> voters.ids().equals(Set.of(node.nodeId().get())))
                .isPresent();
        boolean starts = isOnlyVoter || !node.isController();
        reporter
            .at(
                node.nodeIdProperty().get().definitionLocation(),
                (workload.object().hasKind("StatefulSet")
                        ? "the pods %s and %s both".formatted(first.podName(), node.podName())
                        : "all pods of " + workload.quotedName())
                    + " have the node id " + node.nodeId().get())
            .severity(isOnEach && hosts < 0 ? Severity.WARNING : Severity.ERROR)
            .impact(starts ? Impact.CANNOT_SERVE : Impact.CANNOT_RUN)
            .consequence(
                isOnlyVoter
                    ? "each pod forms its own quorum, so the pods become separate clusters with different topics and records"
                    : starts
                        ? "only one of the pods can register as a broker, and the others exit"
                        : "the quorum cannot elect a leader, so port 9092 never opens. Each pod exits after about a minute")
            .help(helpText(node)
                + (isOnlyVoter && workload.object().hasKind("StatefulSet")
                    ? ". Also list each pod in controller.quorum.voters"
                        + new ProbePrerequisites(node, reporter.bundle()).helpForMoreVoters()
                    : ""));
        break;
      }
    }
  }

  /** Returns help text that explains how to give each pod of the workload a unique node id. */
  public static String helpText(KafkaNode node) {
    Optional<String> wrongField =
        node.nodeIdProperty().flatMap(setting -> EmptyPodField.findHelp(node, setting));
    if (wrongField.isPresent()) {
      return wrongField.get();
    }
    String id = node.usesZooKeeper() ? "broker.id" : "node.id";
    if (node.workload().object().hasKind("StatefulSet")) {
      return "derive " + id
          + " from the pod's ordinal, for example with ${HOSTNAME##*-} in a start script";
    }
    return node.workload().replicas() == 1 && !node.workload().object().hasKind("DaemonSet")
        ? "set " + id + " to a number"
        : "run a single pod, or use a StatefulSet and derive " + id
            + " from the ordinal of each pod";
  }
}
