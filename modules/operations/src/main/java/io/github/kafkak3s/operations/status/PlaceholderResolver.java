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
      case "correct" -> correctionAdvice(argument, CommittedManifests.APPLY_EDIT_ADVICE);
      case "setting" ->
        correctionAdvice("the option (config) | the option", CommittedManifests.APPLY_EDIT_ADVICE);
      case "class" ->
        correctionAdvice(
            "storage.class of the node pool | storageClassName",
            CommittedManifests.applyEditAdvice(" -Dkafka-k3s.accept=KK9506"));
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
      case "apply" -> committed.applyCommand();
      case "namespace" -> committed.namespace();
      case "restart" -> new PodDeletion(context).rollingRestartAdvice();
      case "unready" ->
        new PodDeletion(context).safeDeletionAdvice(context.kafkaPods(pod -> !pod.isReady()));
      default -> throw new IllegalArgumentException(placeholder);
    };
  }

  private String correctionAdvice(String fields, String applyEdit) {
    CommittedManifests committed = context.committed();
    return "correct " + chooseAlternative(fields)
        + (committed.isGenerated() ? applyEdit : " in " + committed.directory() + " and apply it");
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
    return "A corrected Secret reaches the pods, and this goal, within 90 seconds; at once after "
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
