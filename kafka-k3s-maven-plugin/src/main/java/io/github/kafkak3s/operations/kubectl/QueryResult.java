package io.github.kafkak3s.operations.kubectl;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.regex.Pattern;

/**
 * The result of a cluster query.
 *
 * @param text the output, which may be partial if there is an error
 * @param error the error message; empty on success
 */
public record QueryResult(String text, String error) {
  /** Matches kubectl's debug lines, such as {@code E1221 03:10:00.000000 12 memcache.go:265] …}. */
  private static final Pattern DEBUG_LINE = Pattern.compile("[EWI][0-9]{4} .*\\.go:[0-9]+].*");

  static final String TIMEOUT_MESSAGE = " did not respond within ";

  public static QueryResult none(String error) {
    return new QueryResult("", error);
  }

  /** Returns whether the query timed out. */
  public boolean isTimeout() {
    return error.contains(TIMEOUT_MESSAGE);
  }

  /** Returns whether the API server does not have the queried kind, for lack of its CRD. */
  public boolean isUnknownKind() {
    return error.contains("the server doesn't have a resource type");
  }

  public boolean isEmpty() {
    return text.isBlank();
  }

  /** Returns the last line of the error message, ignoring debug lines. */
  public String lastError() {
    return Texts.visible(error
        .lines()
        .filter(line -> !line.isBlank() && !DEBUG_LINE.matcher(line).matches())
        .reduce((before, last) -> last)
        .orElse(error.strip()));
  }
}
