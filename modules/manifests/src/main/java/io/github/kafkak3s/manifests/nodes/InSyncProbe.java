package io.github.kafkak3s.manifests.nodes;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The readiness probe that keeps a generated pod unready until its replicas are in sync. A Java
 * agent in the broker writes the sync status to a file, and the probe reads that file. Without the
 * agent, the probe is a script, which {@link ProbeScriptChecks} analyzes.
 */
public final class InSyncProbe {
  /** The status that {@code node.ReadinessAgent} writes when all replicas are in sync. */
  public static final String IN_SYNC_STATUS = "in sync";

  /** The probe command. It prints the status so that it appears in the pod's events. */
  private static final String COMMAND_TEMPLATE =
      "read -r state <%s; echo \"$state\"; [ \"$state\" = '" + IN_SYNC_STATUS + "' ]";

  /**
   * The probe command that also fails if the agent has stopped updating the file, as in a frozen
   * JVM. It uses {@code date}, because minimal images have no {@code find}.
   */
  private static final String LIVE_COMMAND_TEMPLATE =
      "read -r state <%1$s; [ $((`date +%%s` - `date -r %1$s +%%s`)) -lt 60 ]"
          + " || state='Kafka has not updated its status for a minute';"
          + " echo \"$state\"; [ \"$state\" = '" + IN_SYNC_STATUS + "' ]";

  private static final String AGENT_OPTION_TEMPLATE = "-javaagent:%s/node.jar=";

  private InSyncProbe() {}

  /** Returns the probe command for an agent that stops once the broker is ready. */
  public static List<String> command(String file) {
    return List.of("/bin/sh", "-c", COMMAND_TEMPLATE.formatted(file));
  }

  /** Returns the probe command for an agent that keeps updating the file. */
  public static List<String> liveCommand(String file) {
    return List.of("/bin/sh", "-c", LIVE_COMMAND_TEMPLATE.formatted(file));
  }

  public static String agentJvmOption(String directory, String properties, String file) {
    return AGENT_OPTION_TEMPLATE.formatted(directory) + properties + "," + file;
  }

  /** Returns whether the node's readiness probe waits for replicas. */
  public static boolean isUsedBy(KafkaNode node) {
    return readinessOf(node) != Readiness.UNKNOWN;
  }

  public static Readiness readinessOf(KafkaNode node) {
    List<String> words = commandOf(node);
    if (isAgentCommand(words)) {
      if (node.agent().isAbsent()) {
        return Readiness.UNKNOWN;
      }
      return isLiveCommand(words) ? Readiness.WHILE_IN_SYNC : Readiness.IN_SYNC_ONCE;
    }
    ProbeScriptChecks checks = scriptChecks(node);
    if (!checks.waitsForReplicas()) {
      return Readiness.UNKNOWN;
    }
    return checks.watchesMetadataLog() ? Readiness.WHILE_CONNECTED : Readiness.IN_SYNC_ONCE;
  }

  /** Returns whether the node is ready only while its metadata log grows. */
  public static boolean watchesMetadataLog(KafkaNode node) {
    return scriptChecks(node).watchesMetadataLog();
  }

  /** Returns whether the metadata log of an idle quorum grows often enough for the probe. */
  public static boolean writeWhileIdle(Collection<KafkaNode> controllers) {
    return controllers.stream()
        .flatMap(node ->
            node.declaredConfig().longValue(LiveReadinessScript.IDLE_INTERVAL_PROPERTY).stream())
        .allMatch(LiveReadinessScript::canWaitFor);
  }

  private static boolean isLiveCommand(List<String> words) {
    return statusFileOf(words).filter(file -> words.equals(liveCommand(file))).isPresent();
  }

  /** Returns whether a probe's command reads the file that the agent writes. */
  public static boolean isAgentCommand(List<String> words) {
    return statusFileOf(words).filter(file -> words.equals(command(file))).isPresent()
        || isLiveCommand(words);
  }

  private static Optional<String> statusFileOf(List<String> words) {
    if (words.size() != 3) {
      return Optional.empty();
    }
    String line = words.get(2);
    int file = COMMAND_TEMPLATE.indexOf("%s");
    int end = line.indexOf(';');
    return end <= file ? Optional.empty() : Optional.of(line.substring(file, end));
  }

  private static List<String> commandOf(KafkaNode node) {
    return node.container().node().textsAt("readinessProbe", "exec", "command");
  }

  /** Returns the checks of the mounted script that the probe runs, directly or with a shell. */
  private static ProbeScriptChecks scriptChecks(KafkaNode node) {
    return commandOf(node).stream()
        .dropWhile(word -> word.matches("(?:/usr)?(?:/bin/)?(?:ba)?sh|-[ceu]+"))
        .findFirst()
        .map(node.resolvedPod().files().configs()::get)
        .flatMap(file -> file.text().text().valueIfKnown())
        .map(ProbeScriptChecks::of)
        .orElse(ProbeScriptChecks.NONE);
  }
}
