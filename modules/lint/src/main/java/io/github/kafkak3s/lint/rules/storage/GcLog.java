package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.Locale;
import java.util.Optional;

/**
 * The GC log of a Kafka node, as enabled by {@code kafka-run-class} or configured by
 * {@code KAFKA_GC_LOG_OPTS}.
 *
 * @param directory the directory of the log files
 * @param maxSizeMebibytes the maximum total size of the current file and the rotated files. The
 *     JVM's {@code filecount} counts only the rotated files (JDK manual, "java", section "-Xlog
 *     Output Mode").
 */
record GcLog(String directory, long maxSizeMebibytes) {
  /**
   * The total GC log size with the defaults that Kafka's start script has used since 3.9:
   * {@code filecount=10,filesize=100M}.
   */
  private static final long DEFAULT_TOTAL_MEBIBYTES = 11 * 100;

  private static final String FILE_OPTION_PREFIX = "file=";

  /** Returns a node's GC log, or empty if it has none or its JVM options are unknown. */
  static Optional<GcLog> of(KafkaNode node) {
    if (node.startMethod().mechanism() == KafkaStartMethod.Mechanism.UNKNOWN
        || !node.image().hasJava()) {
      return Optional.empty();
    }
    if (node.environment().isDefinitelyUnset("KAFKA_GC_LOG_OPTS")) {
      return applicationLogDirectory(node)
          .map(directory -> new GcLog(directory, DEFAULT_TOTAL_MEBIBYTES));
    }
    return node.environment().knownValue("KAFKA_GC_LOG_OPTS").flatMap(GcLog::parse);
  }

  /**
   * Returns the directory for application logs: the value of {@code LOG_DIR}, or the image's
   * default if that variable is not set.
   */
  private static Optional<String> applicationLogDirectory(KafkaNode node) {
    if (!node.environment().isDefinitelyUnset("LOG_DIR")) {
      return node.environment().knownValue("LOG_DIR").filter(path -> path.startsWith("/"));
    }
    return node.image().logDirectory();
  }

  /** Parses an option such as {@code -Xlog:gc*:file=/logs/gc.log:time:filecount=4,filesize=16M}. */
  private static Optional<GcLog> parse(String options) {
    for (String option : options.split(" ")) {
      int file = option.indexOf(FILE_OPTION_PREFIX);
      if (option.startsWith("-Xlog:") && file >= 0) {
        String rest = option.substring(file + FILE_OPTION_PREFIX.length());
        String path = rest.split(":", 2)[0];
        int slash = path.lastIndexOf('/');
        String files = extractOptionValue(rest, "filecount=");
        long count = files.isEmpty() ? 5 : Digits.parseOrMinusOne(files, 4);
        long size = parseFileSizeMebibytes(rest);
        return slash <= 0 || count < 0 || size < 0
            ? Optional.empty()
            : Optional.of(new GcLog(path.substring(0, slash), (count + 1) * size));
      }
    }
    return Optional.empty();
  }

  /** Returns the maximum size of one GC log file in MiB. The JVM's default is 20 MiB. */
  private static long parseFileSizeMebibytes(String text) {
    String value = extractOptionValue(text, "filesize=");
    if (value.isEmpty()) {
      return 20;
    }
    boolean hasUnit = "kKmMgG".indexOf(value.charAt(value.length() - 1)) >= 0;
    return Quantity.parse(hasUnit ? value.toUpperCase(Locale.ROOT) + "i" : value)
        .map(Quantity::mebibytes)
        .filter(size -> size <= 1 << 20)
        .orElse(-1L);
  }

  private static String extractOptionValue(String text, String name) {
    int at = text.indexOf(name);
    return at < 0 ? "" : text.substring(at + name.length()).split("[,: ]", 2)[0];
  }
}
