package io.github.kafkak3s.operations.status.diagnosis.rollout;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about manual steps that are still due. */
final class ForgottenStepMessages {
  private static final String CHECK_CHECKOUT =
      "first check that this checkout is up to date (git pull)";

  private ForgottenStepMessages() {}

  static Problem removedVoters(StatusContext context, int voters, int controllers) {
    PodCommands commands = new PodCommands(context);
    return Problem.warning(
            "The quorum has %s voters, but the manifests have %s controllers. A voter without a pod counts as failed, so the quorum tolerates fewer failures"
                .formatted(voters, controllers))
        .withHelp(CHECK_CHECKOUT)
        .withSteps(
            "list the voters: "
                + commands.tool("kafka-metadata-quorum", "", "describe --replication"),
            "remove each voter whose pod you have removed: "
                + commands.tool(
                    "kafka-metadata-quorum",
                    "",
                    "remove-controller --controller-id <node-id> --controller-directory-id <directory-id>"))
        .withRule("KK9504");
  }

  static Problem reformatLeftOn(StatusContext context) {
    return Problem.warning("A pod that is ready is still listed in spec.reformat")
        .withEffect("would format an empty disk without any warning")
        .withHelp("unless you are about to replace that disk, "
            + new Advice(context).edit("remove spec.reformat"))
        .withRule("KK2119");
  }

  static Problem removedObjects(StatusContext context, String names, String arguments) {
    return Problem.warning(describeRemoved(names))
        .withHelp(
            CHECK_CHECKOUT,
            "the objects that a commit removes remain after kubectl apply. To delete them, run "
                + context.kubectlCommand("delete " + arguments));
  }

  static Problem removedPool(String names) {
    return Problem.warning(describeRemoved(names))
        .withHelp(
            CHECK_CHECKOUT,
            "if you have drained and removed the pool, run the delete command that generate printed for that commit",
            "otherwise, restore the pool, because its brokers can hold the only copy of some records (docs/scaling.md, \"Remove brokers\")")
        .withRule("KK9505");
  }

  private static String describeRemoved(String names) {
    return "The cluster has generated objects that the manifests no longer have: " + names;
  }
}
