package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.AgentUse;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.core.kafka.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Selects the sections of {@link FormatScript} for a pool without the agent. Reviewers read the
 * script, so it has only the sections that apply to the pool.
 */
record UnmodifiedFormatScript(Cluster cluster, Pool pool) {
  /** A line with this placeholder is repeated for each volume. */
  private static final String EACH_LOG_DIRECTORY = "@each-log-dir@";

  /** Returns the script up to the formatting, with the placeholders of {@link FormatScript}. */
  String template() {
    return sectionNames().stream()
        .map(name -> FormatScript.readTemplate(cluster, "unmodified/" + name + ".sh"))
        .flatMap(String::lines)
        .map(this::repeatForVolumes)
        .collect(Collectors.joining("", "", "\n"))
        .replace("@node-id@", FormatScript.NODE_ID_EXPRESSION)
        .replace("@topics@", LiveReadinessRenderer.topicsCommand(cluster))
        .replace("@brokers@", brokerAddresses());
  }

  private List<String> sectionNames() {
    List<String> names = new ArrayList<>(List.of("start"));
    if (pool.has(Role.BROKER)) {
      names.add("time-indexes");
    }
    names.add("reboot");
    // A pod that still has the agent runs this script after a reboot, and must exit before this.
    if (cluster.previous().agentUse() != AgentUse.NEVER) {
      names.add("former-agent");
    }
    names.add("other-installation");
    if (pool.has(Role.CONTROLLER)) {
      names.add("empty-controller");
    }
    if (cluster.hasDynamicQuorum() && pool.nodes().stream().anyMatch(ClusterNode::isOnlyVoter)) {
      names.add("first-controller");
    }
    if (cluster.replicatesTo(pool)) {
      names.add("empty-broker");
    }
    names.add("format");
    return names;
  }

  private String repeatForVolumes(String line) {
    if (!line.contains(EACH_LOG_DIRECTORY)) {
      return line + "\n";
    }
    return pool.storage().logDirectories(FormatScript.NODE_ID_EXPRESSION).stream()
        .map(directory -> line.replace(EACH_LOG_DIRECTORY, directory) + "\n")
        .collect(Collectors.joining());
  }

  private String brokerAddresses() {
    int port = cluster.listenersFor(Listener.Purpose.BROKERS).get(0).port();
    return cluster.brokers().stream()
        .map(broker -> broker.host() + ":" + port)
        .sorted()
        .collect(Collectors.joining(","));
  }
}
