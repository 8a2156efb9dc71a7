package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** Pod events, prefixed with their reason, and container creation errors. */
public final class KubeletErrors {

  public static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          "^(FailedCreatePodSandBox|NetworkNotReady)",
          (error, match) -> Problem.error(error.nodeAsSubject() + " cannot set up the pod network")
              .withHelp("look for the cause on the node with journalctl -u k3s -u k3s-agent. Then"
                  + " restart K3s there")),
      KnownError.of(
          "Multi-Attach|already used by",
          (error, match) -> Problem.error("The volume is still attached to another Kubernetes node")
              .withHelp(
                  "wait until the pod on the other node has stopped",
                  "if that node has failed, power it off first, because two writers corrupt a"
                      + " volume. Then delete its Node object")
              .withRule("KK6009")),
      // A missing socket or driver says nothing about the disk.
      KnownError.of(
          "^Failed(Mount|AttachVolume|MapVolume).*(\\.sock\\b|CSI"
              + " ?[Dd]river|CSINode|helper program)",
          (error, match) -> Problem.error("A volume cannot be mounted on node " + error.nodeName())
              .withHelp(storageDriverHelp(error))),
      KnownError.of(
          "^Failed(Mount|AttachVolume|MapVolume).*(does not exist|no such"
              + " file)|/pvc-.*(no such file|not found|not a directory|permission denied)",
          (error, match) -> Problem.error(
                  "The directory of the pod's volume is missing or inaccessible on node "
                      + error.nodeName())
              .withHelp(
                  "check that the disk is attached and mounted on the node. Do not create an"
                      + " empty directory in its place",
                  "if the files are gone for good, follow docs/replace-a-disk.md")
              .withRule("KK6011")
              .withTraits(Trait.REPLACES_DISK)),
      KnownError.of(
          "^Failed(Mount|AttachVolume|MapVolume)",
          (error, match) -> Problem.error("A volume cannot be mounted on node " + error.nodeName())
              .withHelp(storageDriverHelp(error))),
      KnownError.of(
          "failed to reserve container name",
          (error, match) -> Problem.error("Container \"" + error.container()
                  + "\" is still being created. An earlier attempt took too long, which often"
                  + " means a slow disk")
              .withHelp("wait a few minutes. If this persists, restart K3s on the pod's node")
              .withQuotedValues(error.container())),
      KnownError.of(
          "runAsNonRoot",
          (error, match) -> Problem.error(
                  "runAsNonRoot is set, but the image runs as root or as a user without a"
                      + " numeric id")
              .withHelp("set runAsUser to the numeric id of the image's user")
              .withRule("KK8009")
              .withTraits(Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "no such file|not found|not a directory|permission denied",
          (error, match) -> Problem.error("Container \"" + error.container()
                  + "\" cannot start, because its command or a mounted file does not exist")
              .withHelp(commandHelp(error))
              .withRule("KK1014")
              .withQuotedValues(error.container())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "",
          (error, match) -> Problem.error("Container \"" + error.container() + "\" cannot start")
              .withHelp(commandHelp(error))
              .withQuotedValues(error.container())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE))));

  private KubeletErrors() {}

  private static String storageDriverHelp(ErrorContext error) {
    return "keep the PVC, and check the pods of the storage driver on that node:"
        + " kubectl get pods -A --field-selector spec.nodeName=" + error.nodeName();
  }

  private static String commandHelp(ErrorContext error) {
    return error
        .advice()
        .correct(
            "the image or the container's spec.patches entry", "the command and the volume mounts");
  }
}
