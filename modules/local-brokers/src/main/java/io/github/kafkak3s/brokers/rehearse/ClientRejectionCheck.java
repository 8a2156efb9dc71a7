package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.secure.RefusedClient;
import java.util.ArrayList;
import java.util.List;

/** Checks that the brokers reject clients with invalid credentials or missing ACLs. */
record ClientRejectionCheck(RehearsalContext context) {
  private static final long TIMEOUT = 15_000;

  /** Describes each client that was accepted, or was rejected with an unexpected error. */
  List<String> findUnexpectedResults(String topic)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    List<String> failures = new ArrayList<>();
    for (RefusedClient client : context.refusedClients()) {
      context.reportProgress(Step.TOPICS, describe(client));
      try {
        List<String> row = context
            .sendAndAwaitResponse(TIMEOUT, "refusal", client.properties().toString(), topic)
            .get(0);
        if (row.get(0).isEmpty()) {
          failures.add(describe(client) + " was accepted instead of getting " + client.exception()
              + ", so every client can read and write");
        } else if (!row.get(0).equals(client.exception())) {
          failures.add(describe(client) + " was expected to get " + client.exception()
              + ", but got " + row.get(1));
        }
      } catch (RehearsalClients.RequestFailedException e) {
        failures.add(describe(client) + " was expected to get " + client.exception()
            + ", but the check failed: " + e.getMessage());
      }
    }
    return failures;
  }

  private static String describe(RefusedClient client) {
    return "a client that connected to listener " + client.listener() + " with "
        + client.description();
  }

  /** Returns the text to append to the step summary if all clients were rejected. */
  String summary() {
    int count = context.refusedClients().size();
    return switch (count) {
      case 0 -> "";
      case 1 -> ". Kafka rejected one unauthorized client";
      default -> ". Kafka rejected " + count + " unauthorized clients";
    };
  }
}
