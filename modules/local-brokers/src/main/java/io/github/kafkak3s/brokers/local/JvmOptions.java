package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.HeapSize;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.ConfigFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the JVM options for running a pod locally. */
record JvmOptions(
    KafkaNode node, PodVariables variables, PodPaths paths, LocalChanges replacements) {
  private static final long MIB = 1 << 20;
  private static final int BROKER_HEAP_MIB = 256;
  private static final int CONTROLLER_HEAP_MIB = 128;

  /** The options that would make the agent use this machine's disk like the disk of a pod. */
  private static final List<String> POD_ONLY_OPTIONS =
      List.of(AgentPart.SPACE_GUARD.enablingOption(), AgentPart.START_PROGRESS.enablingOption());
  /**
   * Returns the pod's JVM options.
   *
   * @param settings the local settings, which may override the bundle's heap size
   * @param logs the directory for log files
   * @param logging the logging configuration to use if the bundle has none
   * @throws LocalException if the requested heap is too small for a broker to start
   */
  List<String> build(LocalSettings settings, Path logs, DefaultLogging logging)
      throws LocalException {
    rejectTooSmallHeap(settings);
    List<String> options = new ArrayList<>();
    options.add(heapOption(settings.heap()));
    options.add("-Dkafka.logs.dir=" + logs);
    options.add(loggingOption(logging));
    List<String> agents = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (String variable : List.of("KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_OPTS")) {
      for (String word : optionsFromVariable(variable)) {
        if (POD_ONLY_OPTIONS.contains(word)) {
          continue;
        }
        if (isSafeSystemProperty(word)) {
          options.add(paths.replaceMountedPaths(word));
        } else if (word.startsWith("-javaagent:") || word.startsWith("-agent")) {
          if (!Agent.isLoadedBy(word)) {
            agents.add(word);
          }
        } else if (!word.startsWith("-Xm")) {
          others.add(word);
        }
      }
    }
    recordDroppedOptions("JVM agents", agents, "their files are in the image");
    recordDroppedOptions(
        "garbage collection log", optionsFromVariable("KAFKA_GC_LOG_OPTS"), "it is not needed");
    String small = String.join(" ", JavaCommand.LOW_FOOTPRINT_OPTIONS);
    recordChange("JVM options", others, small, "for a fast start and little memory");
    return options;
  }

  /** Returns the {@code -Xmx} value of the given options, in MiB. */
  static int maxHeapMibOf(List<String> options) {
    long mebibytes =
        HeapSize.explicitMaxMebibytes(String.join(" ", options)).orElse(BROKER_HEAP_MIB);
    return (int) Math.min(Integer.MAX_VALUE, mebibytes);
  }

  private void recordChange(String subject, List<String> from, String to, String reason) {
    replacements.add(node.podName(), subject, String.join(" ", from), to, reason);
  }

  private void recordDroppedOptions(String subject, List<String> from, String reason) {
    if (!from.isEmpty()) {
      recordChange(subject, from, "none", reason);
    }
  }

  private List<String> optionsFromVariable(String variable) {
    String text = variables.get(variable).orElse("").strip();
    return text.isEmpty() ? List.of() : List.of(text.split("\\s+"));
  }

  private static boolean isSafeSystemProperty(String option) {
    return option.startsWith("-D")
        && !option.startsWith("-Djdk.net.hosts.file")
        && !option.startsWith("-Dcom.sun.management.")
        && !option.startsWith("-Djava.rmi.")
        && !option.startsWith("-Djava.io.tmpdir")
        && !option.startsWith("-Djava.home");
  }

  /**
   * Returns the {@code -Xmx} option. If the bundle's heap is below the local default, it is kept,
   * so the run shows whether Kafka can start with it.
   */
  private String heapOption(Optional<String> requestedHeap) {
    List<String> written = optionsFromVariable("KAFKA_HEAP_OPTS");
    OptionalLong own = HeapSize.explicitMaxMebibytes(String.join(" ", written));
    if (requestedHeap.isEmpty() && own.isPresent() && own.getAsLong() <= defaultHeapMib()) {
      return "-Xmx" + own.getAsLong() + "m";
    }
    String heap = "-Xmx" + requestedHeap.orElseGet(() -> defaultHeapMib() + "m");
    String who = node.isBroker() ? "brokers" : "controllers";
    recordChange("heap", written, heap, "so that the " + who + " fit this machine");
    return heap;
  }

  private void rejectTooSmallHeap(LocalSettings settings) throws LocalException {
    OptionalLong asked = HeapSize.explicitMaxMebibytes("-Xmx" + settings.heap().orElse(""));
    if (asked.isPresent() && node.isBroker() && asked.getAsLong() <= logCleanerMib()) {
      throw new LocalException(settings.heapParameter() + ": \""
          + settings.heap().get()
          + "\" is too small for " + node.podName() + ", whose log cleaner allocates "
          + logCleanerMib()
          + " MiB when it starts (log.cleaner.dedupe.buffer.size). Set it to at least "
          + defaultHeapMib()
          + "m, or omit the parameter.");
    }
  }

  private int defaultHeapMib() {
    return node.isBroker()
        ? Math.max(BROKER_HEAP_MIB, logCleanerMib() + CONTROLLER_HEAP_MIB)
        : CONTROLLER_HEAP_MIB;
  }

  /** Returns the memory that a broker's log cleaner allocates at startup, in MiB. */
  private int logCleanerMib() {
    long buffer = node.effectiveConfig()
        .toBrokerConfigWithDefaults()
        .longValue("log.cleaner.dedupe.buffer.size");
    return (int) Math.min(buffer / MIB, 1 << 20);
  }

  /**
   * Returns the JVM option that selects the bundle's logging configuration, or else the default.
   */
  private String loggingOption(DefaultLogging defaultLogging) {
    List<String> written = optionsFromVariable("KAFKA_LOG4J_OPTS");
    for (String word : written) {
      int equals = word.indexOf('=');
      boolean isConfiguration = word.startsWith("-Dlog4j") && equals > 0;
      String path = word.substring(equals + 1).replaceFirst("^file:/*", "/");
      if (isConfiguration && node.files().stream().map(ConfigFile::path).anyMatch(path::equals)) {
        Path file = paths.toLocalPath(path);
        return word.substring(0, equals + 1)
            + (word.startsWith("-Dlog4j2") ? DefaultLogging.log4j2Location(file) : file.toUri());
      }
    }
    recordChange(
        "logging",
        written,
        "INFO to standard output",
        "the manifests have no logging configuration");
    return defaultLogging.jvmOption();
  }
}
