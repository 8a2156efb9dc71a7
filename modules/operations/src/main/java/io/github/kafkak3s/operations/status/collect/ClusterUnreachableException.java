package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.text.Lines;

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
    String error = Lines.escapeAndTruncate(answer.lastError());

    return new ClusterUnreachableException(
        "The cluster cannot be queried" + (error.isEmpty() ? "" : ": " + error),
        KubectlErrors.helpFor(answer));
  }

  /** Returns the suggested fix, or an empty string if the message already includes it. */
  public String help() {
    return help;
  }
}
