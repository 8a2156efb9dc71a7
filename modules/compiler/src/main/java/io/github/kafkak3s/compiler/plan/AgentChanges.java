package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.previous.UnusableBundleException;
import io.github.kafkak3s.compiler.previous.VersionAnnotations;
import io.github.kafkak3s.compiler.previous.VersionReader;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Protection;
import io.github.kafkak3s.compiler.version.Protection.Scope;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.StaleDnsAnswers;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the protections that running Kafka nodes gain or lose with parts of the agent, or with the
 * settings that replace those parts in a cluster without the agent.
 */
record AgentChanges(IndexedBundle before, IndexedBundle after) {
  private static final String UNKNOWN_OPTIONS =
      "The JVM options are no longer known, so they may turn off the agent's protections.";

  List<Change> list() {
    Set<Detail> losses = new LinkedHashSet<>();
    Set<Detail> gains = new LinkedHashSet<>();
    for (Feature feature : Feature.values()) {
      for (KafkaNode was : before.nodes().values()) {
        KafkaNode now = after.nodes().get(was.podName());
        if (now == null || !isComparable(feature, was, now)) {
          continue;
        }
        Agent.State former = stateOf(feature, was);
        Agent.State next = stateOf(feature, now);
        if (former == next) {
          continue;
        }
        if (next == Agent.State.ACTIVE) {
          gains.add(Detail.of("protection", feature.effect()));
        } else if (next == Agent.State.INACTIVE) {
          losses.add(Detail.of("guarantee", feature.protection().orElseThrow().loss()));
        } else if (former == Agent.State.ACTIVE) {
          losses.add(Detail.of("guarantee", UNKNOWN_OPTIONS));
        }
      }
    }
    return Stream.of(change(Section.GUARANTEES, losses), change(Section.CLUSTER, gains))
        .filter(change -> !change.details().isEmpty())
        .toList();
  }

  private Change change(Section section, Set<Detail> details) {
    if (lacksAgent(before) && lacksAgent(after)) {
      return Change.unnamed(section, Action.CHANGE, Subject.CLUSTER, List.copyOf(details));
    }
    return Change.named(
        section,
        Action.CHANGE,
        Subject.PROGRAM,
        BundledProgram.NODE.fileName(),
        List.copyOf(details));
  }

  private static boolean lacksAgent(IndexedBundle bundle) {
    return bundle.nodes().values().stream().allMatch(node -> node.agent().isAbsent());
  }

  /** Skips the features that come with newer defaults, because the upgrade announces them. */
  private boolean isComparable(Feature feature, KafkaNode was, KafkaNode now) {
    return feature
        .protection()
        .map(Protection::scope)
        .filter(scope ->
            isInDefaults(feature, was) && isIn(scope, was, before) && isIn(scope, now, after))
        .isPresent();
  }

  /** A version of a later plugin, which a revert can replace, has all known features. */
  private static boolean isInDefaults(Feature feature, KafkaNode node) {
    try {
      return feature.isIn(VersionReader.levelOf(node.workload().object()));
    } catch (UnusableBundleException e) {
      return true;
    }
  }

  private static boolean isIn(Scope scope, KafkaNode node, IndexedBundle bundle) {
    return switch (scope) {
      case ALL -> true;
      case BROKERS -> node.isBroker();
      case SEVERAL_NODES -> bundle.nodes().size() > 1;
      case SEVERAL_BROKERS -> node.isBroker() && bundle.nodes(Role.BROKER).size() > 1;
      case SKIPPED_MARKERS ->
        isIn(Scope.SEVERAL_BROKERS, node, bundle)
            && node.release().isAtLeast(Threshold.SKIPS_OFFLINE_MARKERS);
      case TLS ->
        node.listeners().stream()
            .flatMap(listener -> listener.protocol().stream())
            .anyMatch(protocol -> protocol.isEncrypted());
      case OAUTH ->
        node.listeners().stream()
            .anyMatch(listener ->
                node.saslMechanisms(listener).orElse(List.of()).contains("OAUTHBEARER"));
    };
  }

  private static Agent.State stateOf(Feature feature, KafkaNode node) {
    if (!isInDefaults(feature, node)) {
      return Agent.State.INACTIVE;
    }
    if (feature == Feature.PEER_ADDRESSES && StaleDnsAnswers.keepPeersOf(node)) {
      return Agent.State.ACTIVE;
    }
    // With "agent: false", the format script provides the features that do not need the agent.
    if (!feature.needsAgent()
        && node.workload().object().annotations().containsKey(VersionAnnotations.AGENT)) {
      return Agent.State.ACTIVE;
    }
    return Collections.min(feature.protection().orElseThrow().parts().stream()
        .map(node.agent()::stateOf)
        .toList());
  }
}
