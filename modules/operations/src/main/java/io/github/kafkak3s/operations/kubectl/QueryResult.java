package io.github.kafkak3s.operations.kubectl;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.regex.Pattern;

/**
 * The result of a cluster query.
 *
 * @param text the output, which may be partial if there is an error
 * @param error the error message; empty on success
 */
public record QueryResult(String text, String error, Outcome outcome) {
  /** How the kubectl process ended. */
  public enum Outcome {
    /** kubectl ran to completion, with or without an error. */
    COMPLETED,
    TIMED_OUT,
    NOT_INSTALLED
  }

  /** Matches kubectl's debug lines, such as {@code E1221 03:10:00.000000 12 memcache.go:265] …}. */
  private static final Pattern DEBUG_LINE = Pattern.compile("[EWI][0-9]{4} .*\\.go:[0-9]+].*");

  /**
   * Matches the query string of a {@code kubectl exec} URL. The query string contains a whole
   * script, which would obscure the cause in an error message.
   */
  private static final Pattern EXEC_QUERY = Pattern.compile("\\?command=[^\"\\s]*");

  public QueryResult(String text, String error) {
    this(text, error, Outcome.COMPLETED);
  }

  public static QueryResult failure(String error) {
    return new QueryResult("", error);
  }

  /**
   * Returns whether the API server does not know the queried kind because the kind's CRD is not
   * installed.
   */
  public boolean isUnknownKind() {
    return error.contains("the server doesn't have a resource type");
  }

  /** Returns whether the user lacks the permission for the query. */
  public boolean isForbidden() {
    return error.contains("(Forbidden)");
  }

  /** Returns whether {@code kubectl exec} has run its command, and that command has failed. */
  public boolean hasCommandFailedInPod() {
    return error.contains("command terminated with exit code");
  }

  public boolean isTimeout() {
    return outcome == Outcome.TIMED_OUT;
  }

  public boolean isEmpty() {
    return text.isBlank();
  }

  /** Returns the last line of the error message, ignoring debug lines. */
  public String lastError() {
    String last = error
        .lines()
        .filter(line -> !line.isBlank() && !DEBUG_LINE.matcher(line).matches())
        .reduce((before, after) -> after)
        .orElse(error.strip());
    return Texts.escapeInvisible(EXEC_QUERY.matcher(last).replaceAll(""));
  }
}
