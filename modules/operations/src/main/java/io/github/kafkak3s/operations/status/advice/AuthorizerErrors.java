package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/**
 * The lines of {@code kafka.authorizer.logger}. A certificate principal starts with {@code CN=}.
 */
public final class AuthorizerErrors {

  public static final ErrorTable<Advice> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          "Principal = User:(?:CN=)?(.+) is Denied operation = (\\S+) .* resource ="
              + " (\\w+):\\w+:(.+) for request.*permissionType=DENY",
          (advice, match) -> Problem.error(
                  "An ACL denies user \"" + match.group(1) + "\" the operation " + match.group(2)
                      + " on " + match.group(3) + " \"" + match.group(4) + "\"")
              .withHelp(
                  "if the client should not send this request, correct the client",
                  "to allow the request, "
                      + advice.edit(
                          "remove the entry with \"type: deny\" from users." + match.group(1)
                              + ".acls",
                          "remove the ACL with kafka-acls"))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "Principal = User:(?:CN=)?(.+) is Denied .* resource = Group:\\w+:(.+) for request",
          (advice, match) -> Problem.error("No ACL allows user \"" + match.group(1)
                  + "\" to use the group \"" + match.group(2) + "\"")
              .withHelp(
                  "check that the client's group.id is right",
                  "to grant the access, "
                      + advice.edit(
                          "add \"" + match.group(2) + "\" to users." + match.group(1) + ".groups",
                          "allow the group with kafka-acls"))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "Principal = User:(?:CN=)?(.+) is Denied .* resource ="
              + " TransactionalId:\\w+:(.+) for request",
          (advice, match) -> Problem.error("No ACL allows user \"" + match.group(1)
                  + "\" to use the transactional id \"" + match.group(2) + "\"")
              .withHelp(
                  "check that the client's transactional.id is right",
                  "to grant the access, "
                      + advice.edit(
                          "add \"" + match.group(2) + "\" to users." + match.group(1)
                              + ".transactions",
                          "allow the id with kafka-acls"))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "Principal = User:(?:CN=)?(.+) is Denied operation = WRITE .* resource ="
              + " Topic:\\w+:(.+) for request",
          (advice, match) -> Problem.error("No ACL allows user \"" + match.group(1)
                  + "\" to write to the topic \"" + match.group(2) + "\"")
              .withHelp(
                  "check that the client uses the right topic name",
                  "to grant the access, "
                      + advice.edit(
                          "add \"" + match.group(2) + "\" to users." + match.group(1) + ".writes",
                          "allow the topic with kafka-acls"))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "Principal = User:(?:CN=)?(.+) is Denied operation = READ .* resource ="
              + " Topic:\\w+:(.+) for request",
          (advice, match) -> Problem.error("No ACL allows user \"" + match.group(1)
                  + "\" to read the topic \"" + match.group(2) + "\"")
              .withHelp(
                  "check that the client uses the right topic name",
                  "to grant the access, "
                      + advice.edit(
                          "add \"" + match.group(2) + "\" to users." + match.group(1) + ".reads",
                          "allow the topic with kafka-acls"))
              .withTraits(Trait.EDITS_MANIFESTS)),
      // Both producers and consumers request topic metadata first.
      KnownError.of(
          "Principal = User:(?:CN=)?(.+) is Denied operation = DESCRIBE .* resource ="
              + " Topic:\\w+:(.+) for request",
          (advice, match) -> Problem.error("No ACL allows user \"" + match.group(1)
                  + "\" to access the topic \"" + match.group(2) + "\"")
              .withHelp(
                  "check that the client uses the right topic name",
                  "to grant the access, "
                      + advice.edit(
                          "add \"" + match.group(2) + "\" to users." + match.group(1)
                              + ".reads or users." + match.group(1) + ".writes",
                          "allow the topic with kafka-acls"))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "Principal = User:(?:CN=)?(.+) is Denied operation = (\\S+) .* resource ="
              + " (\\w+):\\w+:(.+) for request",
          (advice, match) -> Problem.error(
                  "No ACL allows user \"" + match.group(1) + "\" to perform the operation "
                      + match.group(2) + " on " + match.group(3) + " \"" + match.group(4) + "\"")
              .withHelp(
                  "if the client should not send this request, correct the client",
                  "to allow the request, "
                      + advice.edit(
                          "add the operation to users." + match.group(1) + ".acls",
                          "allow the operation with kafka-acls"))
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "",
          (advice, match) -> Problem.error("A client is not authorized")
              .withHelp("correct the client, or allow the operation with kafka-acls"))));

  private AuthorizerErrors() {}
}
