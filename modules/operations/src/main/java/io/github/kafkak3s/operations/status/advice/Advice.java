package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Restarter;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.util.List;

/**
 * The parts of help texts that depend on the cluster. A method that takes two alternatives uses the
 * first for generated manifests, and the second for third-party manifests.
 */
public record Advice(StatusContext context) {
  public static final String WAIT_FOR_ROLLOUT =
      "no action is needed. To wait until the rollout is done, run the status goal with"
          + " -Dkafka-k3s.wait=600";

  public static final String ADOPT =
      "to print all undeclared topics and users as kafka.yaml entries, run the status goal"
          + " with -Dkafka-k3s.adopt";

  public static final String RENEWAL_ADVICE =
      "renew the certificate (docs/security.md, \"Certificate renewal\")";

  /** A line of the help for a wrong clock. Once it runs, chrony corrects at most 1 s in 12. */
  public static final String STEP_CHRONY =
      "if a machine with a wrong clock uses chrony, also run \"sudo chronyc makestep\" there. Otherwise, chrony"
          + " takes many hours to correct a large offset";

  /** A sentence of the help for pods that reload their certificates. */
  public static final String NO_RESTART_HINT =
      "the pods load it within two minutes, without a restart";

  /**
   * Returns how to correct a field. The problem needs {@code Trait.EDITS_MANIFESTS}, as for all
   * edits.
   */
  public String correct(String inKafkaYaml, String inManifests) {
    return edit(
        "correct " + inKafkaYaml,
        "correct " + inManifests + " in " + context.committed().directory()
            + ", and deploy the change");
  }

  public String correctSetting() {
    return correct("the Kafka setting under \"config\"", "the Kafka setting");
  }

  public String edit(String change) {
    return edit(change, change);
  }

  public String edit(String inKafkaYaml, String inManifests) {
    return context.committed().isGenerated()
        ? inKafkaYaml + CommittedManifests.APPLY_EDIT_ADVICE
        : inManifests;
  }

  /** Returns how to make a change that {@code generate} refuses unless the rule is accepted. */
  public String editAndAccept(String rule, String inKafkaYaml, String inManifests) {
    return context.committed().isGenerated()
        ? inKafkaYaml + CommittedManifests.applyEditAdvice(" -Dkafka-k3s.accept=" + rule)
        : inManifests + " in " + context.committed().directory();
  }

  /**
   * Returns the steps after a certificate has expired, given the date from Java's error message.
   */
  String renewCertificate(String expiry) {
    return new PodDeletion(context)
        .adviceAfterCertificateExpiry(Timestamps.parseCertificateDate(expiry));
  }

  public String restartAllPods() {
    return new PodDeletion(context).rollingRestartAdvice();
  }

  /** Returns how pods that read their certificates only at startup get a renewed certificate. */
  public String loadRenewedCertificate() {
    if (!context.committed().restartsAfterRenewal()) {
      return restartAllPods();
    }
    return Help.lines(
        "wait. The restarter restarts one pod at a time, within about two minutes of a renewal",
        "if it does not, look for the reason in its log: "
            + context.kubectlCommand("logs -l " + Restarter.LABEL));
  }

  /**
   * Returns the start of a sentence about the Kubernetes nodes with a condition, such as
   * {@code Node a has}.
   */
  String nodesThatHave(String condition) {
    return NameLists.nodesWithVerb(context.nodes().nodesWithCondition(condition), "has", "have");
  }

  String kubectl(String arguments) {
    return context.kubectlCommand(arguments);
  }

  public String namespace() {
    return context.committed().namespace();
  }

  public String deploy() {
    return context.gitOpsOwner().isPresent()
        ? "to deploy Kafka to this cluster, run " + context.applyCommand()
        : "to deploy Kafka to this cluster, start a sync if you use Argo CD or Flux. Otherwise, run "
            + context.applyCommand();
  }

  /**
   * Returns the line that leads to the restore, unless a running broker shows that the disks exist.
   */
  public String restoreLostCluster() {
    boolean isDeleted = context.namespace().filter(PodState::isBeingDeleted).isPresent();
    return isAnyBrokerServing() && !isDeleted
        ? ""
        : new BackupAdvice(context).forLostCluster().orElse("");
  }

  /** Returns the runbook for full disks. Lowering the retention needs a broker and the quorum. */
  String freeDiskSpace() {
    if (!isAnyBrokerServing()) {
      return lastResortForFullDisks("no broker is running");
    }
    if (!context.controllers().mayHaveLeader() && !context.hasLeader()) {
      return lastResortForFullDisks("the quorum has no majority");
    }
    return "never delete Kafka's files by hand. If they fill the disk, follow docs/full-disks.md, \"If one broker has stopped\"\n"
        + "lowering the retention, as described there, deletes the oldest records";
  }

  private static String lastResortForFullDisks(String reason) {
    return "if Kafka's files fill the disk, follow docs/full-disks.md, \"If all brokers have stopped\", because "
        + reason + ". Do not delete a volume";
  }

  private boolean isAnyBrokerServing() {
    return context.kafkaPods().stream()
        .anyMatch(pod -> pod.isServing() && context.committed().isBrokerPod(pod.name()));
  }

  String restartUnreadyPod() {
    List<PodState> unready = context.kafkaPods(pod -> !pod.isReady());
    return unready.isEmpty()
        ? ""
        : Help.sentences(
            "if a pod is still not ready, it needs a restart",
            new PodDeletion(context).safeDeletionAdvice(unready));
  }

  /**
   * Returns advice on when a corrected Secret reaches the pods. The advice includes a command that
   * annotates the pods, which makes the kubelet refresh their volumes immediately.
   */
  public String refreshSecret() {
    return "a corrected Secret takes up to 90 seconds to reach the pods. To speed that up, run "
        + context.kubectlCommand(
            "annotate pod " + String.join(" ", PodState.names(context.kafkaPods()))
                + " --overwrite kafka-k3s/refreshed=" + context.time().getEpochSecond());
  }
}
