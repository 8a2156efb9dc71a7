package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.kafka.KafkaOption.Type;
import java.util.Optional;

/**
 * Parses a line of {@code options.tsv}, which {@code tools/catalogue} generates. The columns are
 * kind, name, type, default ({@code =text}, or {@code -} for none), constraint, broker property and
 * releases.
 */
final class OptionRowParser {
  private OptionRowParser() {}

  /** Returns the letter that starts the lines for the given kind of property. */
  static char kindLetter(OptionScope kind) {
    return switch (kind) {
      case BROKER -> 'b';
      case TOPIC -> 't';
      case GROUP -> 'g';
    };
  }

  static String parseName(String line) {
    return line.substring(2, line.indexOf('\t', 2));
  }

  /** Returns the line's release ranges, in the format that {@link #rangesInclude} accepts. */
  static String parseReleaseRanges(String line) {
    return line.substring(line.lastIndexOf('\t') + 1);
  }

  /**
   * Returns whether the release ranges include a version.
   *
   * @param releases ranges such as {@code 3.9.2,4.2.0..4.2.2,4.3.2..}; empty for all releases
   */
  static boolean rangesInclude(String releases, String version) {
    for (String range : releases.split(",")) {
      int dots = range.indexOf("..");
      String first = dots < 0 ? range : range.substring(0, dots);
      String last = dots < 0 ? range : range.substring(dots + 2);
      if ((first.isEmpty() || KafkaRelease.compareVersions(first, version) <= 0)
          && (last.isEmpty() || KafkaRelease.compareVersions(version, last) <= 0)) {
        return true;
      }
    }
    return false;
  }

  static KafkaOption parse(String line) {
    String[] fields = line.split("\t", -1);
    String initial = fields[3];
    return new KafkaOption(
        fields[1],
        Type.valueOf(fields[2]),
        initial.startsWith("=") ? Optional.of(initial.substring(1)) : Optional.empty(),
        fields[4],
        fields[5].isEmpty() ? Optional.empty() : Optional.of(fields[5]));
  }
}
