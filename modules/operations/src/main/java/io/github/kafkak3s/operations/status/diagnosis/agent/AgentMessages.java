package io.github.kafkak3s.operations.status.diagnosis.agent;

import io.github.kafkak3s.operations.status.model.AgentFindings;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The messages about the agent's own failures. */
final class AgentMessages {
  private static final String DETAILS = "for details, see docs/agent.md#failures";

  private AgentMessages() {}

  static Problem failingTask(String task, String logCommand) {
    return Problem.warning("The agent's task " + task + " keeps failing")
        .withHelp(
            "fix any problem above first. A task can fail because of a lost quorum, a broken network"
                + " or a bad disk",
            "to see the error, search for \"The agent's task " + task + "\" in " + logCommand,
            DETAILS)
        .withTraits(Trait.MAY_BE_CONSEQUENCE);
  }

  static Problem missedHook(String hook) {
    return Problem.warning("Kafka has started without calling the agent's hook " + hook)
        .withEffect("will run without " + protectionOf(hook))
        .withHelp(
            "the agent probably does not know this build of Kafka. Use the image of a tested release"
                + " (docs/compatibility.md), or upgrade the plugin and the bundle (docs/upgrading.md)",
            DETAILS);
  }

  private static String protectionOf(String hook) {
    return switch (hook) {
      case AgentFindings.LOG_COMPARISON_HOOK ->
        "the log comparison, so a new, damaged or old disk can erase other replicas";
      case "index-check" -> "the index check, so a zeroed time index can expire records early";
      case "transaction-markers" ->
        "the fix for transaction markers, so Kafka can skip the markers of offline partitions";
      case "space-guard" ->
        "the rejection of writes on full disks, which needs the generated authorizer.class.name";
      default -> "the protection that needs this hook";
    };
  }
}
