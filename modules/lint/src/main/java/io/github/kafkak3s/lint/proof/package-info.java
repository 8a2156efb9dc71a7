/**
 * Fault-tolerance proofs, which compute the pod, node and zone failures that break writes, reads,
 * durability or the control plane of a Kafka cluster.
 */
package io.github.kafkak3s.lint.proof;
