package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.operations.kubectl.QueryResult;

/** Thrown if the Kubernetes cluster cannot be queried. */
public final class ClusterUnreachableException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String help;

  ClusterUnreachableException(String message, String help) {
    super(message);
    this.help = help;
  }

  /** Creates an exception that explains a failed query. */
  public static ClusterUnreachableException of(QueryResult answer) {
    String error = Problem.escapeAndTruncate(answer.lastError());
    Problem cause = switch (answer.outcome()) {
      case TIMED_OUT -> Causes.of(word -> error, "API server timeout");
      case NOT_INSTALLED -> Causes.of(word -> error, "no kubectl");
      case COMPLETED -> KnownError.match("kubectl", error, word -> error).orElseThrow();
    };
    return new ClusterUnreachableException(
        "The cluster cannot be queried" + (error.isEmpty() ? "" : ": " + error), cause.help());
  }

  /** Returns the suggested fix, or an empty string if the message already includes it. */
  public String help() {
    return help;
  }
}
