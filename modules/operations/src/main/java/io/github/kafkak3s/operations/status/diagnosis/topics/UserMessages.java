package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;

/** The messages about users, ACLs and quotas. */
final class UserMessages {
  private UserMessages() {}

  static Problem revokedAccess(List<String> users, String correction) {
    return Problem.error("Kafka still grants access that kafka.yaml has revoked from "
            + NameLists.nounWithQuotedNames("user", users))
        .withHelp("to revoke the access, " + correction);
  }

  static Problem excessPermissions(List<String> users, String correction) {
    return Problem.error("Kafka grants more than kafka.yaml allows to "
            + NameLists.nounWithQuotedNames("user", users))
        .withHelp(
            "to keep a permission, declare it for the user" + CommittedManifests.APPLY_EDIT_ADVICE,
            "to revoke it, " + correction);
  }

  static Problem missingAccess(List<String> users, String correction) {
    return Problem.error("Kafka does not grant the access that kafka.yaml declares for "
            + NameLists.nounWithQuotedNames("user", users))
        .withHelp("to grant the access, " + correction);
  }

  static Problem differentQuotas(List<String> users, String correction) {
    return Problem.warning("The quotas of " + NameLists.nounWithQuotedNames("user", users)
            + " differ from kafka.yaml")
        .withHelp(
            "to keep a quota, write it into kafka.yaml",
            "to go back to the quotas in kafka.yaml, " + correction);
  }

  static Problem newRestriction(List<String> users) {
    return Problem.warning("Kafka restricts " + NameLists.nounWithQuotedNames("user", users)
            + " more than kafka.yaml does")
        .withHelp(
            "the topic provisioner keeps restrictions that were set by hand. For the command that lifts them, run the status goal again in a minute");
  }

  static Problem manualRestriction(String restriction, String user, List<String> commands) {
    return Problem.warning(
            "The topic provisioner keeps " + restriction + " that was set by hand for " + user)
        .withHelp(
            "find out why it was set. To keep it, declare it for the user"
                + CommittedManifests.APPLY_EDIT_ADVICE,
            commands.isEmpty() ? "" : "to lift it, run " + String.join(" && ", commands));
  }

  static Problem overriddenQuota(List<String> commands) {
    return Problem.warning(
            "Kafka ignores the quota of a client id, because spec.defaultQuotas takes precedence")
        .withHelp(
            "to limit the client id for every user that has no quota of its own, run "
                + String.join(" && ", commands),
            "otherwise, remove the quota of the client id");
  }

  static Problem manualPassword(String users) {
    return Problem.warning(
            "The topic provisioner keeps a password that was set by hand for " + users)
        .withHelp(
            "the password in the Secret no longer works, and may have leaked. Put a new password into the Secret (docs/security.md, \"Change a password\")");
  }

  static Problem undeclaredUsers(List<String> users) {
    return Problem.info(
            "kafka.yaml does not declare the " + NameLists.nounWithQuotedNames("user", users))
        .withHelp(
            Advice.ADOPT,
            "to revoke the access of a user, declare it with \"state: absent\"",
            "if another tool manages a user, list it under provisioner.exemptUsers")
        .withTraits(Trait.NOTICE);
  }
}
