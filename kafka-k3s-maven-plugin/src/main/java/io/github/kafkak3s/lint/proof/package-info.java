/**
 * Fault-tolerance proofs: computes which pod, node and zone failures break writes, reads,
 * durability or the control plane of a Kafka cluster.
 */
package io.github.kafkak3s.lint.proof;
