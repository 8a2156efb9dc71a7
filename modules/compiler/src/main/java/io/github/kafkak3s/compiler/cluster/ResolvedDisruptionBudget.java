package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.Role;
import java.util.Optional;

/**
 * A PodDisruptionBudget.
 *
 * @param name the cluster name, with a role suffix if the budget covers only one role
 * @param role the role of the covered pods; empty for all Kafka pods of the cluster
 * @param maxUnavailable the number of pods that a drain may evict at a time, at least 1
 */
public record ResolvedDisruptionBudget(String name, Optional<Role> role, int maxUnavailable) {}
