package io.github.kafkak3s.manifests;

import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An invocation of {@code kafka-topics --create}. A shell loop produces one invocation for each
 * topic whose name is known.
 *
 * @param bootstrapHost the first host of {@code --bootstrap-server}, if it is a literal
 * @param unevaluatedOptions the options whose effect {@code topic} does not fully describe
 */
public record TopicCreateCommand(
    DeclaredTopic topic, Optional<String> bootstrapHost, List<String> unevaluatedOptions) {
  /** Returns whether {@code --bootstrap-server} points outside the given cluster. */
  public boolean targetsOtherCluster(KafkaCluster cluster, ManifestModel bundle) {
    if (bootstrapHost.isEmpty()) {
      return false;
    }
    ResolvedHost host = bundle.dns().resolve(bootstrapHost.get(), topic.object().namespace());
    return host.kind() != ResolvedHost.Kind.LOOPBACK
        && cluster.workloads().stream().noneMatch(host::refersTo);
  }

  /** Returns whether an unknown argument may set the replication factor or the minimum ISR. */
  public boolean mayOverrideReplicationDefaults() {
    boolean mayHaveFactor = topic.replicationFactor().isEmpty()
        && (unevaluatedOptions.contains("--replication-factor")
            || unevaluatedOptions.contains("--replica-assignment"));
    boolean mayHaveMinIsr = topic.minIsr().isEmpty() && unevaluatedOptions.contains("--config");
    return mayHaveFactor
        || mayHaveMinIsr
        || unevaluatedOptions.contains(TopicCommandParser.UNKNOWN_ARGUMENTS);
  }

  /** Finds the topic creation commands in container commands and mounted scripts. */
  static List<TopicCreateCommand> findInScripts(ManifestSet set, List<Workload> workloads) {
    List<TopicCreateCommand> calls = new ArrayList<>();
    for (Workload workload : workloads) {
      for (Command command : ContainerScript.findCommandsContaining(
          set, workload, TopicCommandParser.TOOL, "--create")) {
        calls.add(TopicCommandParser.parse(workload.object(), command));
      }
    }
    return List.copyOf(calls);
  }
}
