package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An invocation of {@code kafka-topics --create}. A shell loop produces one invocation for each
 * topic whose name is known.
 *
 * @param object the Kubernetes object that runs the command
 * @param commandLine the expanded command line
 * @param location the location where the command starts
 * @param partitions the partition count, if given as a number
 * @param replicationFactor the replication factor, if given as a number
 */
public record TopicCreateCommand(
    K8sObject object,
    ShellText commandLine,
    SourceLocation location,
    Optional<Long> partitions,
    Optional<Long> replicationFactor) {
  private static final String TOPICS_TOOL = "kafka-topics";
  private static final Pattern TOPIC_OPTION =
      Pattern.compile("--topic[= ]+[\"']?([A-Za-z0-9._-]{1,249})(?![A-Za-z0-9._$<-])");

  private static final Pattern BOOTSTRAP_SERVER_OPTION =
      Pattern.compile("--bootstrap-server[= ]+[\"']?([A-Za-z0-9.-]+):\\d");
  private static final Pattern PARTITIONS_OPTION =
      Pattern.compile("--partitions[= ]+(\\d{1,9})\\b");
  private static final Pattern REPLICATION_FACTOR_OPTION =
      Pattern.compile("--replication-factor[= ]+(\\d{1,5})\\b");

  private static final Pattern REPLICA_ASSIGNMENT_OPTION =
      Pattern.compile("--replica-assignment[= ]+([0-9:]++)(?!<)");

  /** Returns the command line, with {@code <unknown>} for each unknown part. */
  public String text() {
    return commandLine.toString();
  }

  /** Returns the topic name, if it is a literal. */
  public Optional<String> topic() {
    Matcher matcher = TOPIC_OPTION.matcher(text());
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Returns the topic-level {@code min.insync.replicas}, if the command sets it. */
  public Optional<Long> minIsr() {
    return numericConfigValue("min.insync.replicas");
  }

  /** Returns the numeric value that the command sets for a topic config property, if any. */
  public Optional<Long> numericConfigValue(String name) {
    return text().contains(name)
        ? extractNumber(
            Pattern.compile("(?<![\\w.])" + Pattern.quote(name) + "=(-?\\d{1,18})\\b"), text())
        : Optional.empty();
  }

  /** Returns whether {@code --bootstrap-server} points outside the given cluster. */
  public boolean targetsOtherCluster(KafkaCluster cluster, ManifestModel bundle) {
    Matcher server = BOOTSTRAP_SERVER_OPTION.matcher(text());
    if (!server.find()) {
      return false;
    }
    ResolvedHost host = bundle.dns().resolve(server.group(1), object.namespace());
    return host.kind() != ResolvedHost.Kind.LOOPBACK
        && cluster.workloads().stream().noneMatch(host::refersTo);
  }

  /** Finds the topic creation commands in container commands and mounted scripts. */
  static List<TopicCreateCommand> findInScripts(ManifestSet set, List<Workload> workloads) {
    List<TopicCreateCommand> calls = new ArrayList<>();
    for (Workload workload : workloads) {
      for (Command command :
          ContainerScript.findCommandsContaining(set, workload, TOPICS_TOOL, "--create")) {
        String text = command.text();
        calls.add(new TopicCreateCommand(
            workload.object(),
            ShellText.join(command.words()),
            command.location(),
            extractNumber(PARTITIONS_OPTION, text),
            parseReplicationFactor(text)));
      }
    }
    return List.copyOf(calls);
  }

  private static Optional<Long> parseReplicationFactor(String text) {
    Matcher assigned = REPLICA_ASSIGNMENT_OPTION.matcher(text);
    return assigned.find()
        ? Optional.of((long) assigned.group(1).split(":").length)
        : extractNumber(REPLICATION_FACTOR_OPTION, text);
  }

  /**
   * Returns the topics that the provisioner creates, each represented as an equivalent
   * {@code kafka-topics} call. The source location of each call is the topic's line in
   * {@code cluster.state}.
   */
  public static List<TopicCreateCommand> findProvisionedTopics(ManifestModel bundle) {
    List<TopicCreateCommand> calls = new ArrayList<>();
    for (K8sObject map : bundle.set().ofKind("ConfigMap")) {
      for (StateLine topic : StateFile.of(List.of(map)).lines(StateLine.Kind.TOPIC)) {
        if (!topic.isAbsent()) {
          calls.add(new TopicCreateCommand(
              map,
              ShellText.of("--" + topic.text()),
              topic.location(),
              declaredNumber(topic, StateLine.PARTITIONS),
              declaredNumber(topic, StateLine.REPLICAS)));
        }
      }
    }
    return List.copyOf(calls);
  }

  private static Optional<Long> declaredNumber(StateLine topic, String setting) {
    OptionalInt number = topic.number(setting);
    return number.isPresent() ? Optional.of((long) number.getAsInt()) : Optional.empty();
  }

  private static Optional<Long> extractNumber(Pattern option, String text) {
    Matcher matcher = option.matcher(text);
    return matcher.find() ? Optional.of(Long.valueOf(matcher.group(1))) : Optional.empty();
  }
}
