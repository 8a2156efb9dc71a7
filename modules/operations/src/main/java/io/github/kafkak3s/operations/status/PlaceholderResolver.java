package io.github.kafkak3s.operations.status;

import java.util.List;

/**
 * Resolves the {@code {placeholders}} of the message templates that do not depend on a pod. A
 * placeholder is a name, optionally followed by a space and an argument.
 */
record PlaceholderResolver(StatusContext context) {
  String resolve(String placeholder) {
    String[] parts = placeholder.split(" ", 2);
    String argument = parts.length == 1 ? "" : parts[1];
    CommittedManifests committed = context.committed();
    return switch (parts[0]) {
      case "correct" -> correctionAdvice(argument);
      case "setting" -> correctionAdvice("the Kafka setting under \"config\" | the Kafka setting");
      case "accept" -> acceptedEditAdvice(argument);
      case "edit" ->
        chooseAlternative(argument)
            + (committed.isGenerated() ? CommittedManifests.APPLY_EDIT_ADVICE : "");
      case "renew" ->
        new PodDeletion(context)
            .adviceAfterCertificateExpiry(Timestamps.parseCertificateDate(argument));
      case "nodes" -> nodesWithVerb(context.nodes().nodesWithCondition(argument), "has", "have");
      case "kubectl" ->
        "kubectl" + (committed.namespace().isEmpty() ? "" : " -n " + committed.namespace());
      case "refresh" -> secretRefreshAdvice();
      case "apply" -> context.applyCommand();
      case "deploy" -> deploymentAdvice();
      case "backups" -> lostClusterAdvice();
      case "namespace" -> committed.namespace();
      case "restart" -> new PodDeletion(context).rollingRestartAdvice();
      case "unready" -> unreadyPodAdvice();
      default -> throw new IllegalArgumentException(placeholder);
    };
  }

  /**
   * Resolves {@code ID A | B}, a change that {@code generate} refuses unless the rule is accepted.
   */
  private String acceptedEditAdvice(String argument) {
    String[] parts = argument.split(" ", 2);
    return chooseAlternative(parts[1])
        + (context.committed().isGenerated()
            ? CommittedManifests.applyEditAdvice(" -Dkafka-k3s.accept=" + parts[0])
            : " in " + context.committed().directory());
  }

  private String deploymentAdvice() {
    return context.gitOpsOwner().isPresent()
        ? "to deploy Kafka to this cluster, run " + context.applyCommand()
        : "to deploy Kafka to this cluster, start a sync if you use Argo CD or Flux. Otherwise, run "
            + context.applyCommand();
  }

  /**
   * Returns the line that leads to the restore, unless a running broker shows that the disks exist.
   */
  private String lostClusterAdvice() {
    boolean hasBrokers = context.kafkaPods().stream()
        .anyMatch(pod -> pod.isServing() && context.committed().isBrokerPod(pod.name()));
    boolean isDeleted = context.namespace().filter(PodState::isBeingDeleted).isPresent();
    return hasBrokers && !isDeleted
        ? ""
        : new BackupAdvice(context).forLostCluster().orElse("");
  }

  private String unreadyPodAdvice() {
    List<PodState> unready = context.kafkaPods(pod -> !pod.isReady());
    return unready.isEmpty()
        ? ""
        : Help.sentences(
            "if a pod is still not ready, it needs a restart",
            new PodDeletion(context).safeDeletionAdvice(unready));
  }

  private String correctionAdvice(String fields) {
    CommittedManifests committed = context.committed();
    return "correct " + chooseAlternative(fields)
        + (committed.isGenerated()
            ? CommittedManifests.APPLY_EDIT_ADVICE
            : " in " + committed.directory() + ", and deploy the change");
  }

  /**
   * Chooses between the alternatives in {@code A | B}: the first for generated manifests, and the
   * last for third-party manifests.
   */
  private String chooseAlternative(String argument) {
    String[] parts = argument.split(" \\| ");
    return parts[context.committed().isGenerated() ? 0 : parts.length - 1];
  }

  /**
   * Returns advice on when a corrected Secret reaches the pods. The advice includes a command that
   * annotates the pods, which makes the kubelet refresh their volumes immediately.
   */
  private String secretRefreshAdvice() {
    return "a corrected Secret takes up to 90 seconds to reach the pods. To speed that up, run "
        + context.kubectlCommand(
            "annotate pod " + String.join(" ", PodState.names(context.kafkaPods()))
                + " --overwrite kafka-k3s/refreshed=" + context.time().getEpochSecond());
  }

  /**
   * Returns the start of a sentence about Kubernetes nodes, with the singular or plural verb as
   * needed, such as {@code Nodes a and b are}.
   */
  static String nodesWithVerb(List<String> nodes, String singularVerb, String pluralVerb) {
    return (nodes.isEmpty() ? "A node" : NameLists.nounWithNames("Node", nodes)) + " "
        + (nodes.size() > 1 ? pluralVerb : singularVerb);
  }
}
