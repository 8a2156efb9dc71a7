package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A topic that the manifests create, through a script, the provisioner's state file or a Strimzi
 * {@code KafkaTopic}.
 *
 * @param object the Kubernetes object that declares the topic
 * @param name the topic name; empty if it is only known at run time
 * @param partitions the partition count, if given as a number
 * @param replicationFactor the replication factor, if given as a number
 * @param config the topic's own config properties, in source order
 * @param exemption the reason why kafka.yaml exempts the topic from its guarantees, if it does
 */
public record DeclaredTopic(
    K8sObject object,
    SourceLocation location,
    Optional<String> name,
    Optional<Long> partitions,
    Optional<Long> replicationFactor,
    Map<String, String> config,
    Optional<String> exemption) {
  public static final String MIN_ISR = "min.insync.replicas";
  public static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

  public DeclaredTopic {
    config = Collections.unmodifiableMap(new LinkedHashMap<>(config));
  }

  /** Creates a topic that is not exempt from guarantees. */
  public DeclaredTopic(
      K8sObject object,
      SourceLocation location,
      Optional<String> name,
      Optional<Long> partitions,
      Optional<Long> replicationFactor,
      Map<String, String> config) {
    this(object, location, name, partitions, replicationFactor, config, Optional.empty());
  }

  /** Names the topic in a finding, together with the object that declares it. */
  public String quotedName() {
    if (object.hasKind("KafkaTopic") && name.equals(Optional.of(object.name()))) {
      return object.quotedName();
    }
    return name.map(each -> "the topic " + Texts.quote(each)).orElse("a topic") + " of "
        + object.quotedName();
  }

  /** Returns the topic's own {@code min.insync.replicas}, if it is set. */
  public Optional<Long> minIsr() {
    return longValue(MIN_ISR);
  }

  /** Returns the topic's own {@code unclean.leader.election.enable}, if it is set. */
  public Optional<Boolean> allowsUncleanElections() {
    return Optional.ofNullable(config.get(UNCLEAN_ELECTION))
        .map(String::strip)
        .map(Boolean::valueOf);
  }

  /** Returns a config value, or empty if it is not set or is not an integer. */
  public Optional<Long> longValue(String property) {
    try {
      return Optional.ofNullable(config.get(property)).map(String::strip).map(Long::valueOf);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Returns whether the topic's own {@code cleanup.policy} compacts and does not delete. */
  public boolean isOnlyCompacted() {
    return config.getOrDefault("cleanup.policy", "").strip().equals("compact");
  }

  public boolean isTiered() {
    return Boolean.parseBoolean(config.get("remote.storage.enable"));
  }

  /** Parses a partition count or a replication factor. */
  public static Optional<Long> parseCount(String text) {
    int count = Digits.parseOrMinusOne(text, 9);
    return count < 0 ? Optional.empty() : Optional.of((long) count);
  }
}
