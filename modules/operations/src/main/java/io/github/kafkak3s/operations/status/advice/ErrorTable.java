package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import java.util.Optional;

/**
 * The known errors of one component. The first matching entry wins, so specific entries come first.
 *
 * @param <C> {@link ErrorContext} for errors about one pod, otherwise {@link Advice}
 */
public record ErrorTable<C>(List<KnownError<C>> entries) {
  public Optional<Problem> match(String message, C context) {
    return entries.stream()
        .flatMap(entry -> entry.explain(message, context).stream())
        .findFirst();
  }

  Optional<KnownError.Kind> kindOf(String message) {
    return entries.stream()
        .filter(entry -> entry.pattern().matcher(message).find())
        .map(KnownError::kind)
        .findFirst();
  }
}
