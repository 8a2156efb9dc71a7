package io.github.kafkak3s.e2e;

import io.github.kafkak3s.manifests.nodes.StaleDnsAnswers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Scales the long periods of a cluster, so that a year passes in minutes. tools/test-inventory.md
 * lists everything that expires or fills, and says why the other periods are not scaled.
 */
final class Aging {
  /** The time in which a year passes. */
  static final Duration YEAR = Duration.ofSeconds(150);

  private static final long FACTOR = Duration.ofDays(365).dividedBy(YEAR);

  /** With shorter periods, Kafka would do little but reconnect, roll logs and take snapshots. */
  private static final Duration SHORTEST_PERIOD_OF_KAFKA = Duration.ofSeconds(30);

  /** Kafka's defaults. */
  private static final Map<String, Duration> PERIODS = new TreeMap<>(Map.of(
      "connections.max.idle.ms", Duration.ofMinutes(10),
      "metadata.log.max.snapshot.interval.ms", Duration.ofHours(1),
      "metadata.log.segment.ms", Duration.ofDays(7),
      "metadata.max.retention.ms", Duration.ofDays(7),
      "log.roll.ms", Duration.ofDays(7)));

  private static final String CONFIG_LINE = "\n  config:\n";
  private static final String DNS_OPTION = "-D" + StaleDnsAnswers.PROPERTY + "=";
  private static final Pattern DNS_SECONDS =
      Pattern.compile(Pattern.quote(DNS_OPTION) + "([0-9]+)");

  private Aging() {}

  /** Scales the periods in the kafka.yaml of a generated cluster, which keeps its defaults. */
  static void scale(TestProject project) {
    project.addSpecFields("automaticUpgrades: false");
    if (!project.read("kafka.yaml").contains(CONFIG_LINE)) {
      project.addSpecFields("config:");
    }
    String file = project.read("kafka.yaml");
    for (Map.Entry<String, Duration> period : PERIODS.entrySet()) {
      long millis =
          Math.max(period.getValue().toMillis() / FACTOR, SHORTEST_PERIOD_OF_KAFKA.toMillis());
      file = file.replaceFirst("(?m)^    " + Pattern.quote(period.getKey()) + ":.*\n", "")
          .replace(CONFIG_LINE, CONFIG_LINE + "    " + period.getKey() + ": " + millis + "\n");
    }
    Optional<Long> seconds = dnsSecondsOf(project.read("deploy/kafka/kafka-statefulset.yaml"));
    if (seconds.isPresent()) {
      // Zero would turn the cache off.
      file = addJvmOption(file, DNS_OPTION + Math.max(1, seconds.get() / FACTOR));
    }
    project.write("kafka.yaml", file);
  }

  /** Returns the life of the JVM's DNS answers. The last option wins. */
  private static Optional<Long> dnsSecondsOf(String statefulSet) {
    return DNS_SECONDS
        .matcher(statefulSet)
        .results()
        .map(option -> Long.parseLong(option.group(1)))
        .reduce((first, last) -> last);
  }

  private static String addJvmOption(String file, String option) {
    if (file.contains("jvmOptions: [")) {
      return file.replace("jvmOptions: [", "jvmOptions: [\"" + option + "\", ");
    }
    return file.replaceAll(
        "(?m)^( +)replicas: .*\n",
        "$0$1" + Matcher.quoteReplacement("jvmOptions: [\"" + option + "\"]\n"));
  }
}
