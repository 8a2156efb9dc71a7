package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Lines;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An error message with a known cause.
 *
 * @param <C> the context that the problem is described with
 * @param condition decides between entries for the same message, which can call for opposite advice
 *     depending on where the data is. The entry without a condition must always be safe
 */
public record KnownError<C>(
    Pattern pattern, Kind kind, Predicate<C> condition, BiFunction<C, Match, Problem> problem) {
  /** The property of an error that matters even if the error itself is not reported. */
  public enum Kind {
    PERMANENT,
    TRANSIENT_AT_STARTUP,
    UNUSABLE_CERTIFICATE
  }

  /**
   * The groups that matched, made safe to print. Each alternative of a pattern counts its groups
   * from 1.
   */
  public record Match(List<String> groups) {
    public String group(int number) {
      return number <= groups.size() ? groups.get(number - 1) : "";
    }
  }

  public static <C> KnownError<C> of(String regex, BiFunction<C, Match, Problem> problem) {
    return when(regex, context -> true, problem);
  }

  public static <C> KnownError<C> of(
      ReleasedMessage message, BiFunction<C, Match, Problem> problem) {
    return new KnownError<>(message.pattern(), Kind.PERMANENT, context -> true, problem);
  }

  static <C> KnownError<C> when(
      String regex, Predicate<C> condition, BiFunction<C, Match, Problem> problem) {
    return new KnownError<>(Pattern.compile(regex), Kind.PERMANENT, condition, problem);
  }

  static <C> KnownError<C> transientAtStartup(String regex, BiFunction<C, Match, Problem> problem) {
    return new KnownError<>(
        Pattern.compile(regex), Kind.TRANSIENT_AT_STARTUP, context -> true, problem);
  }

  static <C> KnownError<C> unusableCertificate(
      String regex, BiFunction<C, Match, Problem> problem) {
    return new KnownError<>(
        Pattern.compile(regex), Kind.UNUSABLE_CERTIFICATE, context -> true, problem);
  }

  Optional<Problem> explain(String message, C context) {
    Matcher matcher = pattern.matcher(message);
    if (!matcher.find() || !condition.test(context)) {
      return Optional.empty();
    }
    List<String> groups = IntStream.rangeClosed(1, matcher.groupCount())
        .mapToObj(matcher::group)
        .filter(Objects::nonNull)
        .map(Lines::escapeAndTruncate)
        .toList();
    return Optional.of(problem.apply(context, new Match(groups)));
  }
}
