package io.github.kafkak3s.manifests.nodes;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The readiness probe of unmodified Kafka, which passes only for as long as the Kafka node works.
 * It has the file name of {@link InSyncScript}, and also runs in a POSIX shell, because a pod with
 * an older template can get it from the ConfigMap.
 *
 * @param checks the checks to include; {@link Check#VOLUMES} needs {@link Check#METADATA}
 * @param configDirectory the directory that contains {@code <pod>.properties}
 * @param scratchDirectory a writable directory for the tool's logs
 * @param stateDirectory a writable directory in memory, which a hung disk does not block
 * @param processStatFile a file such as {@code /proc/1/stat}, whose 22nd field changes on every
 *     restart
 * @param topicsCommand the {@code kafka-topics} command line, including connection arguments
 * @param heapMebibytes the maximum heap of {@code kafka-topics}
 */
public record LiveReadinessScript(
    Set<Check> checks,
    String configDirectory,
    String scratchDirectory,
    String stateDirectory,
    String processStatFile,
    String topicsCommand,
    long heapMebibytes) {

  /** The name of the resource with the current text. */
  public static final String TEMPLATE = "live-readiness.sh";

  /** The time for which the script waits for a file to change. */
  public static final int WAIT_SECONDS = 15;

  /** The longest interval between two writes that leaves a safe margin to that time. */
  public static final long MAX_INTERVAL_MILLIS = 5000;

  /** The controllers' property that sets how often an idle quorum appends a record. */
  public static final String IDLE_INTERVAL_PROPERTY = "metadata.max.idle.interval.ms";

  /** The conditions of readiness. */
  public enum Check {
    /** The clock has not stepped far back since Kafka started. Every script has this check. */
    CLOCK,
    /** The metadata log grows. */
    METADATA,
    /** Checkpoints are synced, so no volume hangs. */
    VOLUMES,
    /** All replicas have been in sync since Kafka started, or since it last stopped working. */
    REPLICAS
  }

  private record Section(List<Check> checks, String template) {
    /** Parses the names of the checks that need a section, followed by its lines. */
    static Section parse(String text) {
      String[] nameAndLines = text.split("\n", 2);
      return new Section(
          Stream.of(nameAndLines[0].split(" ")).map(Check::valueOf).toList(), nameAndLines[1]);
    }
  }

  /** Returns whether writes with this interval are frequent enough. Zero turns them off. */
  public static boolean canWaitFor(long intervalMillis) {
    return intervalMillis > 0 && intervalMillis <= MAX_INTERVAL_MILLIS;
  }

  /**
   * Returns the script with the parameters filled in.
   *
   * @param template the text of {@link #TEMPLATE}, or of an older version
   */
  public String text(String template) {
    return Stream.of(template.split("#@ ", -1))
        .skip(1)
        .map(Section::parse)
        .filter(section -> section.checks().stream().anyMatch(checks::contains))
        .map(Section::template)
        .collect(Collectors.joining())
        .replace("@config@", configDirectory)
        .replace("@tmp@", scratchDirectory)
        .replace("@state@", stateDirectory)
        .replace("@process@", processStatFile)
        .replace("@topics@", topicsCommand)
        .replace("@heap@", Long.toString(heapMebibytes));
  }
}
