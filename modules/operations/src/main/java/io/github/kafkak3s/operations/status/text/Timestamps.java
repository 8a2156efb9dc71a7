package io.github.kafkak3s.operations.status.text;

import io.github.kafkak3s.manifests.objects.K8sObject;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/** Parses and formats API server timestamps. */
public final class Timestamps {
  private static final DateTimeFormatter JAVA_DATE =
      DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US);

  private Timestamps() {}

  public static Optional<Instant> parse(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Converts a number from a report, which may be out of range. */
  public static Optional<Instant> ofEpochSecond(long seconds) {
    return seconds >= 0 && seconds <= Instant.MAX.getEpochSecond()
        ? Optional.of(Instant.ofEpochSecond(seconds))
        : Optional.empty();
  }

  /** Parses the timestamp in a field of an object. */
  public static Optional<Instant> parseField(K8sObject object, String... path) {
    return parse(object.node().textAt(path));
  }

  /** Parses a time in the format that Java uses for certificate dates. */
  public static Optional<Instant> parseCertificateDate(String text) {
    try {
      return Optional.of(JAVA_DATE.parse(text, Instant::from));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Formats a time like {@code 2026-12-20 18:34:12Z}, or returns a dash if it is absent. */
  public static String format(Optional<Instant> time) {
    return time.map(Timestamps::format).orElse("–");
  }

  public static String format(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' ');
  }

  /** Formats a duration like {@code 40 s}, {@code 12 min} or {@code 3 h 5 min}, rounding down. */
  public static String format(Duration duration) {
    if (duration.toMinutes() < 2) {
      return duration.toSeconds() + " s";
    }
    return duration.toHours() < 2
        ? duration.toMinutes() + " min"
        : duration.toHours() + " h " + duration.toMinutesPart() + " min";
  }
}
