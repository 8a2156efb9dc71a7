package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.AgentUse;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.Storage;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Renders the init container's {@code format.sh} and its inputs: the format policy and the program
 * that decides whether a controller may format an empty disk. If the policy is unreadable,
 * controllers do not format their disks. The script needs only POSIX sh, {@code grep} and the core
 * utilities, which both the Apache and the Confluent image provide.
 *
 * <p>Changing these files does not restart pods: a pod with formatted disks does not need them, and
 * a pod that is waiting to format its disks rereads them.
 */
public final class FormatScript {
  public static final String SCRIPT_KEY = "format.sh";
  static final String POLICY_KEY = "format.policy";

  private static final String TEMPLATE = Resources.readText(FormatScript.class, "format.sh");

  /** The extra script section for controllers. */
  private static final String CONTROLLER_SECTION =
      Resources.readText(FormatScript.class, "format-controller.sh");

  /**
   * The format script for clusters in which the format policy file alone decides whether a disk may
   * be formatted.
   */
  private static final String POLICY_ONLY_TEMPLATE =
      Resources.readText(FormatScript.class, "format-by-policy.sh");

  /** Replaces the agent's check of the time indexes. It also runs after a reboot of the node. */
  private static final String TIME_INDEX_SECTION =
      Resources.readText(FormatScript.class, "format-time-indexes.sh");

  /**
   * Prepares a disk for a time without the agent. It must follow the early exit, because a pod that
   * still has the agent runs the new script after a reboot of its node.
   */
  private static final String AGENT_FILES_SECTION =
      Resources.readText(FormatScript.class, "format-agent-files.sh");

  /**
   * The first part of the format script. It exits early if the pod already has its copy of the
   * config and all disks are formatted. The script's argument is the directory for the copy; pods
   * with an older defaults version pass no argument.
   */
  private static final String EARLY_EXIT_SECTION = """
      copy=$*
      # The node has restarted: the pod keeps its files, since newer ones may name what it does not mount.
      if [ -n "$copy" ] && [ -s "$copy/$POD_NAME.properties" ]@complete@@formatted@; then
        exit 0
      fi
      """;

  /**
   * The last part of the format script, which copies the config for the Kafka container. It runs
   * last so that a config that {@code kafka-storage} rejects is not copied.
   */
  private static final String COPY_CONFIG_SECTION = """
      if [ -n "$copy" ]; then
        cp -fLR @config@/* "$copy/"
      fi
      """;

  /** Like {@link #COPY_CONFIG_SECTION}, but the disks and the copy survive a power cut. */
  private static final String SYNCED_COPY_SECTION = """
      # Kafka does not sync all files of a new disk, and cannot start if a power cut has emptied one.
      if [ ! -f "$metadata/__cluster_metadata-0/quorum-state" ]; then
        sync "$metadata"/* "$metadata" "$volume"
      fi
      if [ -n "$copy" ]; then
        : >"$copy/.incomplete"
        sync "$copy"
        cp -fLR @config@/* "$copy/"
        sync "$copy"/*
        rm "$copy/.incomplete"
        sync "$copy"
      fi
      """;

  /**
   * The section that marks a broker before any of its disks is formatted. The agent in
   * {@code node.jar} then holds the broker back until it cannot erase other replicas.
   */
  private static final String NEW_DISK_SECTION =
      """
      # After an outage, Kafka could elect this broker although its disk is empty. The marker prevents that.
      if @unformatted@; then
        mkdir -p "$metadata"
        : >"$metadata/@marker@"
        sync "$metadata"
      fi
      """.replace("@marker@", NewDiskProtection.MARKER_FILE);

  /** The shell expression that reads the node id from the properties file. */
  static final String NODE_ID_EXPRESSION = "$(grep '^node.id=' \"$config\" | grep -o '[0-9]*$')";

  /**
   * A grep pattern that matches the config of a Kafka node with a static voter list. Nodes without
   * such a list join the running quorum.
   */
  private static final String VOTER_LIST_PATTERN = "^controller.quorum.voters=";

  private static final String NO_INITIAL_CONTROLLERS_ARGUMENT =
      " $(grep -q '" + VOTER_LIST_PATTERN + "' \"$config\" || echo --no-initial-controllers)";

  private FormatScript() {}

  /** Returns the script for the nodes of a pool. */
  static String renderScript(Cluster cluster, Pool pool) {
    if (cluster.has(Feature.GUARDED_EMPTY_DISKS)) {
      String template = new UnmodifiedFormatScript(cluster, pool).template();
      return fillPlaceholders(template + "\n" + SYNCED_COPY_SECTION, cluster, pool);
    }
    boolean isSynced = cluster.has(Feature.SYNCED_FORMAT);
    String complete = isSynced ? " && [ ! -f \"$copy/.incomplete\" ]" : "";
    String start = EARLY_EXIT_SECTION.replace("@complete@", complete);
    if (!cluster.versions().hasAgent()) {
      start = (pool.has(Role.BROKER) ? TIME_INDEX_SECTION : "") + start + AGENT_FILES_SECTION;
    }
    String template =
        selectTemplate(cluster, pool).replace("@restarted@", start).replace("@exec@", "");
    return fillPlaceholders(
        template + (isSynced ? SYNCED_COPY_SECTION : COPY_CONFIG_SECTION), cluster, pool);
  }

  /** Replaces the placeholders for paths, tools and arguments in a script template. */
  public static String fillPlaceholders(String template, Cluster cluster, Pool pool) {
    Storage storage = pool.storage();
    boolean isDynamic = cluster.hasDynamicQuorum();

    String version =
        cluster.metadataVersion().map(" --release-version="::concat).orElse("");
    return template
        .replace("@new-disk@", guardsNewDisks(cluster, pool) ? NEW_DISK_SECTION : "")
        .replace("@unformatted@", anyDiskUnformattedCondition(storage))
        .replace("@formatted@", allDisksFormattedCondition(storage))
        .replace("@log-dirs@", quotedLogDirectories(storage))
        .replace("@config@", MountPaths.CONFIG)
        .replace("@policy@", POLICY_KEY)
        .replace("@volume@", Storage.mountPath(storage.pvcTemplateNames().get(0)))
        .replace("@metadata@", storage.logDirectories(NODE_ID_EXPRESSION).get(0))
        .replace("@run-class@", cluster.image().kind().toolPath("kafka-run-class"))
        .replace("@storage-tool@", cluster.image().kind().toolPath("kafka-storage"))
        .replace("@cluster-id@", cluster.clusterId())
        // A controller without a voter list cannot elect itself leader, so it may always format an
        // empty disk.
        .replace("@guarded@", isDynamic ? VOTER_LIST_PATTERN : "^process.roles=.*controller")
        .replace("@more@", version + (isDynamic ? NO_INITIAL_CONTROLLERS_ARGUMENT : ""));
  }

  private static String quotedLogDirectories(Storage storage) {
    return storage.logDirectories(NODE_ID_EXPRESSION).stream()
        .map(directory -> "\"" + directory + "\"")
        .collect(Collectors.joining(" "));
  }

  /** Returns the additional shell conditions that test whether all disks are formatted. */
  private static String allDisksFormattedCondition(Storage storage) {
    return storage.logDirectories(NODE_ID_EXPRESSION).stream()
        .map(directory -> " &&\n  [ -f \"" + directory + "/meta.properties\" ]")
        .collect(Collectors.joining());
  }

  private static String anyDiskUnformattedCondition(Storage storage) {
    return storage.logDirectories(NODE_ID_EXPRESSION).stream()
        .map(directory -> "[ ! -f \"" + directory + "/meta.properties\" ]")
        .collect(Collectors.joining(" ||\n  "));
  }

  private static boolean guardsNewDisks(Cluster cluster, Pool pool) {
    return cluster.has(Feature.NEW_DISK_GUARD) && pool.has(Role.BROKER);
  }

  public static String selectTemplate(Cluster cluster, Pool pool) {
    if (cluster.detectsBootstrapAutomatically()) {
      return TEMPLATE.replace(
          "@controller@", runsFormatGuard(cluster, pool) ? CONTROLLER_SECTION : "");
    }
    return POLICY_ONLY_TEMPLATE;
  }

  /**
   * Returns whether the pool's pods run the program that decides if an empty disk may be formatted.
   */
  public static boolean runsFormatGuard(Cluster cluster, Pool pool) {
    return cluster.detectsBootstrapAutomatically() && pool.has(Role.CONTROLLER);
  }

  /**
   * Returns the text of the format policy file. It specifies whether the cluster may still
   * bootstrap, and which pods may format an empty disk even if bootstrapping is disabled. It also
   * lists the brokers, which a broker with a new disk queries before it starts.
   */
  static String renderPolicy(Cluster cluster, Pool pool) {
    KafkaSpec spec = cluster.spec();
    StringBuilder policy = new StringBuilder("bootstrap=" + spec.value(KafkaSpec.BOOTSTRAP) + "\n");
    if (!cluster.detectsBootstrapAutomatically()) {
      for (String pod : new TreeSet<>(Located.withoutLocations(spec.value(KafkaSpec.REFORMAT)))) {
        policy.append("reformat=").append(pod).append('\n');
      }
    }
    if (cluster.has(Feature.GUARDED_EMPTY_DISKS)
        && cluster.previous().agentUse() != AgentUse.NOT_RECORDED) {
      policy.append(AgentUse.POLICY_LINE).append('\n');
    }
    if (guardsNewDisks(cluster, pool)) {
      int port = cluster.listenersFor(Listener.Purpose.BROKERS).get(0).port();
      for (ClusterNode broker : cluster.brokers().stream()
          .sorted(Comparator.comparingInt(ClusterNode::id))
          .toList()) {
        policy.append(NewDiskProtection.BROKER_KEY_PREFIX + broker.id() + "=" + broker.host() + ":"
            + port + "\n");
      }
    }
    return policy.toString();
  }
}
