package io.github.kafkak3s.operations.status.diagnosis.rollout;

import io.github.kafkak3s.manifests.nodes.FormatPolicy;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the manual steps of a plan that are still due, although the cluster works. */
public record ForgottenSteps(StatusContext context, ManifestDrift differences) {
  /** The kinds of objects that have an effect for as long as they exist. */
  private static final Set<String> ACTIVE_KINDS =
      Set.of("Deployment", "NetworkPolicy", "PodDisruptionBudget", "Service", "StatefulSet");

  /**
   * Returns no problems until the manifests are rolled out, because these steps come afterwards.
   */
  public List<Problem> findProblems() {
    boolean isRolledOut = differences.all().isEmpty()
        && context.kafkaPods().stream()
            .allMatch(pod -> context.committed().isKafkaPod(pod.name())
                && context.workloadOf(pod).filter(pod::hasOldRevision).isEmpty());
    if (!context.committed().isGenerated() || !isRolledOut) {
      return List.of();
    }
    return Stream.of(diagnoseRemovedVoters(), diagnoseReformat(), diagnoseRemovedObjects())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> diagnoseRemovedVoters() {
    int controllers = context.controllers().all().size();
    int voters = context.kafka().quorum().voters();
    return context.controllers().isDynamic() && voters > controllers
        ? Optional.of(ForgottenStepMessages.removedVoters(context, voters, controllers))
        : Optional.empty();
  }

  private Optional<Problem> diagnoseReformat() {
    List<String> pods = context.committed().nodes().stream()
        .filter(node -> FormatPolicy.findReformatLine(node).isPresent())
        .map(KafkaNode::podName)
        .filter(context.podNames(PodState::isReady)::contains)
        .toList();
    return pods.isEmpty() || !context.kafka().underReplicatedPartitions().isEmpty()
        ? Optional.empty()
        : Optional.of(ForgottenStepMessages.reformatLeftOn(context).withPods(pods));
  }

  private Optional<Problem> diagnoseRemovedObjects() {
    String cluster = clusterLabelOf(context.committed().kafkaWorkloads().get(0).object());
    List<K8sObject> removed = context.live().all().stream()
        .filter(object -> ACTIVE_KINDS.contains(object.kind()) && object.isGenerated())
        .filter(object -> clusterLabelOf(object).equals(cluster))
        .filter(object -> object.node().itemsAt("metadata", "ownerReferences").isEmpty())
        .filter(object -> !PodState.isBeingDeleted(object))
        .filter(object ->
            context.committed().findObject(object.kind(), object.name()).isEmpty())
        .toList();
    if (removed.isEmpty()) {
      return Optional.empty();
    }
    String names =
        NameLists.joinNames(removed.stream().map(K8sObject::displayName).toList());
    if (removed.stream().anyMatch(object -> object.hasKind("StatefulSet"))) {
      return Optional.of(ForgottenStepMessages.removedPool(names));
    }
    String arguments = removed.stream()
        .map(object -> object.kind().toLowerCase(Locale.ROOT) + "/" + object.name())
        .collect(Collectors.joining(" "));
    return Optional.of(ForgottenStepMessages.removedObjects(context, names, arguments));
  }

  private static String clusterLabelOf(K8sObject object) {
    return object.labels().getOrDefault(KafkaCluster.CLUSTER_NAME_LABEL, "");
  }
}
