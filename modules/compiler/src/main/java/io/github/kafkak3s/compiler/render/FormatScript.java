package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.Storage;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import java.util.LinkedHashMap;
import java.util.Map;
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
  public static final String POLICY_KEY = "format.policy";

  /** The shell expression that reads the node id from the properties file. */
  public static final String NODE_ID_EXPRESSION =
      "$(grep '^node.id=' \"$config\" | grep -o '[0-9]*$')";

  /**
   * A grep pattern that matches the config of a Kafka node with a static voter list. Nodes without
   * such a list join the running quorum.
   */
  private static final String VOTER_LIST_PATTERN = "^controller.quorum.voters=";

  private static final String NO_INITIAL_CONTROLLERS_ARGUMENT =
      " $(grep -q '" + VOTER_LIST_PATTERN + "' \"$config\" || echo --no-initial-controllers)";

  private FormatScript() {}

  /**
   * Returns the script and the policy for the nodes of a pool, as a modifiable map. The script
   * copies the config last, so that a config that {@code kafka-storage} rejects is not copied.
   *
   * @param template the script up to the formatting
   * @param policyLines the lines that the cluster's {@link Mode} adds to the policy
   */
  static Map<String, String> renderFiles(
      String template, String policyLines, Cluster cluster, Pool pool) {
    Map<String, String> files = new LinkedHashMap<>();
    files.put(
        SCRIPT_KEY,
        fillPlaceholders(template + readTemplate(cluster, "format-copy.sh"), cluster, pool));
    files.put(POLICY_KEY, renderPolicy(cluster) + policyLines);
    return files;
  }

  static String readTemplate(Cluster cluster, String name) {
    return cluster.defaults().template(FormatScript.class, name);
  }

  /** Replaces the placeholders for paths, tools and arguments in a script template. */
  public static String fillPlaceholders(String template, Cluster cluster, Pool pool) {
    Storage storage = pool.storage();
    boolean isDynamic = cluster.hasDynamicQuorum();

    String version =
        cluster.metadataVersion().map(" --release-version="::concat).orElse("");
    return template
        .replace("@unformatted@", anyDiskUnformattedCondition(storage))
        .replace("@formatted@", allDisksFormattedCondition(storage))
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

  /**
   * Returns the text of the format policy file. It specifies whether the cluster may still
   * bootstrap, and which pods may format an empty disk even if bootstrapping is disabled.
   */
  public static String renderPolicy(Cluster cluster) {
    KafkaSpec spec = cluster.spec();
    StringBuilder policy = new StringBuilder("bootstrap=" + spec.value(KafkaSpec.BOOTSTRAP) + "\n");
    if (!cluster.detectsBootstrapAutomatically()) {
      for (String pod : new TreeSet<>(Located.withoutLocations(spec.value(KafkaSpec.REFORMAT)))) {
        policy.append("reformat=").append(pod).append('\n');
      }
    }
    return policy.toString();
  }
}
