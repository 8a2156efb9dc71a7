package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests to the rehearsal's Kafka clients. The request types ("verbs") are defined in
 * {@code local.child.ClientRequests}.
 */
interface RehearsalClients {
  /** Signals a failed request. The message contains the original exception's class and message. */
  final class RequestFailedException extends Exception {
    private static final long serialVersionUID = 1;

    RequestFailedException(String message) {
      super(message);
    }
  }

  /**
   * Sends a request. The future completes with rows of fields, or fails with
   * {@link RequestFailedException}.
   *
   * @param timeout how long the client keeps retrying, in ms
   */
  CompletableFuture<List<List<String>>> sendRequest(
      long timeout, String verb, List<String> arguments);

  default void requireRunning() throws LocalException {}
}
