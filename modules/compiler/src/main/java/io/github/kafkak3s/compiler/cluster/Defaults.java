package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.StaleDnsAnswers;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values that kafka.yaml does not set, and that a release of the plugin may change. The methods
 * return the newest values. {@code compiler.legacy} overrides them for a committed bundle.
 */
public interface Defaults {
  Defaults NEWEST = new Defaults() {};

  /** Returns groups of broker properties, in output order. A later group takes precedence. */
  default List<Map<String, String>> brokerProperties(BrokerDefaults broker) {
    return List.of(
        broker.clientLimits().properties(),
        broker.retention(),
        broker.segmentSize(),
        broker.compaction(),
        broker.flush());
  }

  /** Returns the JVM options of every Kafka node. */
  default List<String> jvmOptions() {
    // Kafka catches the error, and would keep running without the threads that it has hit.
    return List.of("-XX:+ExitOnOutOfMemoryError");
  }

  /** Returns the JVM options with which unmodified Kafka reaches its peers while DNS is down. */
  default List<String> dnsJvmOptions() {
    return List.of(StaleDnsAnswers.JVM_OPTION);
  }

  /** Returns the {@code dnsConfig.options} that belong to {@link #dnsJvmOptions}. */
  default Map<String, String> resolverOptions(Image image) {
    return StaleDnsAnswers.resolverOptions(image.kind(), image.tag());
  }

  /** Returns the parts of the agent, as a modifiable set. */
  default Set<AgentPart> agentParts() {
    return EnumSet.allOf(AgentPart.class);
  }

  /** Returns the parts of the cluster's agent that run in a pool, as a modifiable set. */
  default Set<AgentPart> agentPartsOf(Cluster cluster, Pool pool) {
    return AgentParts.selectForPool(cluster, pool);
  }

  /** Returns the lowest port on which the agent may serve its metrics. */
  default Optional<Integer> agentPort() {
    return Optional.of(9309);
  }

  /** Returns whether the bundle's programs and scripts have an ability. */
  default boolean can(Ability ability) {
    return true;
  }

  /** Returns the API keys that the space guard fails without a log entry if there are no ACLs. */
  default List<String> unloggedRequests() {
    return List.of("DESCRIBE_ACLS");
  }

  /** Returns regular expressions for the namespaces that a bundle must not contain. */
  default List<String> systemNamespaces() {
    return List.of("default", "kube-.*");
  }

  /** Returns the oldest Kafka release on which a backup may be restored. */
  default Optional<Threshold> restoreThreshold() {
    return Optional.of(Threshold.CLEANER_KEEPS_LAST_BATCH);
  }

  /** Returns the names whose generated lines are grouped by prefix, so that Git can merge them. */
  default List<String> namesInSections(Cluster cluster) {
    List<String> names = new ArrayList<>(cluster.groups().keySet());
    cluster.topics().forEach(topic -> names.add(topic.name()));
    cluster
        .security()
        .ifPresent(security -> security.users().forEach(user -> names.add(user.name())));
    return names;
  }

  /** Returns the length above which the backup settings are spread over several ConfigMaps. */
  default int maxBackupSettingsLength() {
    return 200_000;
  }

  /** Returns the jars of a program. The manifest of each jar names the next jar. */
  default List<BundledProgram.Jar> jars(BundledProgram program) {
    return program.jars();
  }

  /** Returns the file names of the jars on a program's class path. */
  default List<String> classPath(BundledProgram program) {
    return List.of(program.fileName());
  }

  /** Returns the end of the ConfigMap name of a program's jar. The jars are numbered from 1. */
  default String jarConfigMapSuffix(BundledProgram program, int number) {
    // The dot keeps the name distinct from the ConfigMaps of pools.
    return "-" + program.packageName() + "-program" + (number == 1 ? "" : "." + number);
  }

  /** Returns the text of a script or another template, which is a resource of the given class. */
  default String template(Class<?> owner, String name) {
    return Resources.readText(owner, name);
  }
}
