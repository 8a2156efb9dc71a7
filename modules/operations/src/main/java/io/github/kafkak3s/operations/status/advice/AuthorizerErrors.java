package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;
import java.util.stream.Collectors;

/** The lines of {@code kafka.authorizer.logger}. */
public final class AuthorizerErrors {

  private static final String UNWANTED_REQUEST_HELP =
      "if the client should not send this request, correct the client";

  public static final ErrorTable<Advice> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          DeniedRequest.LOG_LINE.pattern(),
          (advice, match) -> explain(DeniedRequest.fromGroups(match::group), advice)
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "",
          (advice, match) -> Problem.error("A client is not authorized")
              .withHelp("correct the client, or allow the operation with kafka-acls"))));

  private AuthorizerErrors() {}

  private static Problem explain(DeniedRequest request, Advice advice) {
    String acls = "users." + request.user() + ".acls";
    if (request.isExplicit()) {
      return Problem.error("An ACL denies user \"%s\" the operation %s on %s \"%s\""
              .formatted(
                  request.user(), request.operation(), request.resourceType(), request.name()))
          .withHelp(
              UNWANTED_REQUEST_HELP,
              "to allow the request, "
                  + advice.edit(
                      "remove the entry with \"type: deny\" from " + acls,
                      "remove the ACL with kafka-acls"));
    }
    Problem problem =
        Problem.error("No ACL allows user \"" + request.user() + "\" to " + request.action());
    return switch (request.need()) {
      case GROUP ->
        problem.withHelp(
            "check that the client's group.id is right", grantHelp(request, "group", advice));
      case TRANSACTION ->
        problem.withHelp(
            "check that the client's transactional.id is right", grantHelp(request, "id", advice));
      case READ, WRITE, READ_OR_WRITE ->
        problem.withHelp(
            "check that the client uses the right topic name", grantHelp(request, "topic", advice));
      case OTHER ->
        problem.withHelp(
            UNWANTED_REQUEST_HELP,
            "to allow the request, "
                + advice.edit(
                    "add the operation to " + acls, "allow the operation with kafka-acls"));
    };
  }

  private static String grantHelp(DeniedRequest request, String resource, Advice advice) {
    String fields = request.need().fields().stream()
        .map(field -> "users." + request.user() + "." + field)
        .collect(Collectors.joining(" or "));
    return "to grant the access, "
        + advice.edit(
            "add \"" + request.name() + "\" to " + fields,
            "allow the " + resource + " with kafka-acls");
  }
}
