package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import java.util.Comparator;
import java.util.stream.Collectors;

/** Selects the sections of {@link FormatScript} for a pool with the agent. */
public record AgentFormatScript(Cluster cluster, Pool pool) {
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

  /**
   * Returns the script up to the formatting. It exits early if the pod already has its copy of the
   * config and all disks are formatted. Its argument is the directory for the copy.
   */
  String template() {
    return templateStartingWith(FormatScript.readTemplate(cluster, "format-early-exit.sh"));
  }

  /** Returns the script up to the formatting, with the given section before its first check. */
  public String templateStartingWith(String start) {
    String script = cluster.detectsBootstrapAutomatically() ? "format.sh" : "format-by-policy.sh";
    String guard = runs(AgentPart.FORMAT_GUARD)
        ? FormatScript.readTemplate(cluster, "format-controller.sh")
        : "";
    return FormatScript.readTemplate(cluster, script)
        .replace("@restarted@", start)
        .replace("@new-disk@", runs(AgentPart.LOG_GUARD) ? NEW_DISK_SECTION : "")
        .replace("@controller@", guard);
  }

  /** Lists the brokers, which a broker with a new disk queries before it starts. */
  String policyLines() {
    if (!runs(AgentPart.LOG_GUARD)) {
      return "";
    }
    int port = cluster.listenersFor(Listener.Purpose.BROKERS).get(0).port();
    return cluster.brokers().stream()
        .sorted(Comparator.comparingInt(ClusterNode::id))
        .map(broker -> NewDiskProtection.BROKER_KEY_PREFIX + broker.id() + "=" + broker.host() + ":"
            + port + "\n")
        .collect(Collectors.joining());
  }

  private boolean runs(AgentPart part) {
    return cluster.agentPartsOf(pool).contains(part);
  }
}
