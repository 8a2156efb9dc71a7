package io.github.kafkak3s.lint.rules.quorum;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Set;

/**
 * KK2114: reports an autoscaler on Kafka pods. Autoscalers update neither the voter list nor the
 * partition assignment.
 */
public final class AutoscaledQuorum implements LintRule {
  private static final Set<String> AUTOSCALER_KINDS =
      Set.of("HorizontalPodAutoscaler", "ScaledObject");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject scaler : bundle.set().objects()) {
      if (AUTOSCALER_KINDS.contains(scaler.kind())) {
        bundle.kafkaWorkloads().stream()
            .filter(workload -> targetsWorkload(scaler, workload.object()))
            .forEach(workload -> report(reporter, scaler, workload, bundle.nodesOf(workload)));
      }
    }
  }

  private static boolean targetsWorkload(K8sObject scaler, K8sObject workload) {
    String kind = scaler.node().textAt("spec", "scaleTargetRef", "kind");
    return scaler.node().textAt("spec", "scaleTargetRef", "name").equals(workload.name())
        && (kind.isEmpty() ? "Deployment" : kind).equals(workload.kind())
        && K8sObject.mayBeSameNamespace(scaler.namespace(), workload.namespace());
  }

  /**
   * Returns the minimum replica count of an autoscaler, or -1 if it is unknown. The default is 1,
   * or 0 for KEDA.
   */
  private static int minReplicas(K8sObject scaler) {
    boolean isKeda = scaler.hasKind("ScaledObject");
    String written = scaler.node().textAt("spec", isKeda ? "minReplicaCount" : "minReplicas");
    return written.isEmpty() ? isKeda ? 0 : 1 : Digits.parseOrMinusOne(written, 9);
  }

  private static void report(
      Reporter reporter, K8sObject scaler, Workload workload, List<KafkaNode> nodes) {
    boolean votes = nodes.stream().anyMatch(KafkaNode::isController);
    boolean isKnown = nodes.stream().noneMatch(node -> node.roles().isEmpty());
    int least = minReplicas(scaler);
    boolean isStopped = votes && least >= 0 && least * 2 <= nodes.size();
    if (votes || isKnown) {
      reporter
          .at(
              scaler,
              scaler.keyLocationOf("spec", "scaleTargetRef"),
              "%s automatically scales the Kafka pods of %s"
                  .formatted(scaler.quotedName(), workload.object().quotedName()))
          .severity(isStopped ? ERROR : WARNING)
          .consequence(
              isStopped
                  ? "scaling down stops controllers until the quorum loses its majority. Scaling up adds pods that are not voters"
                  : votes
                      ? "added pods do not become voters, and they exit if they are not in controller.quorum.voters"
                      : "a new broker gets no partitions of existing topics, and the replicas of a"
                          + " removed broker are lost")
          .help(
              "set replicas to the number of running pods, so that no broker is removed. Then remove the autoscaler. When you change the number of brokers, move the partitions with kafka-reassign-partitions");
    }
  }
}
