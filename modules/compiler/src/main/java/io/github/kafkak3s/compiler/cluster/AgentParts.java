package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the parts of the agent that a cluster runs. */
final class AgentParts {
  private AgentParts() {}

  /** Returns the parts that kafka.yaml and the release allow, or none for unmodified Kafka. */
  static Set<AgentPart> resolve(KafkaSpec spec, KafkaRelease release, Defaults defaults) {
    if (!spec.value(KafkaSpec.AGENT)) {
      return Set.of();
    }
    Set<AgentPart> parts = defaults.agentParts();
    if (!release.isAtLeast(Threshold.GUARDED_FORMAT)) {
      parts.remove(AgentPart.FORMAT_GUARD);
    }
    if (!spec.value(KafkaSpec.REJECT_WRITES_ON_FULL_DISKS)) {
      parts.remove(AgentPart.SPACE_GUARD);
    }
    return parts;
  }

  static Set<AgentPart> selectForPool(Cluster cluster, Pool pool) {
    return cluster.agentParts().stream()
        .filter(part -> switch (part) {
          case FORMAT_GUARD -> pool.has(Role.CONTROLLER);
          case PRODUCER_ID_LIMIT, SPACE_GUARD, LOG_GUARD -> pool.has(Role.BROKER);
          case CERTIFICATE_RELOAD, TOKEN_VALIDATOR -> cluster.security().isPresent();
          default -> true;
        })
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(AgentPart.class)));
  }
}
