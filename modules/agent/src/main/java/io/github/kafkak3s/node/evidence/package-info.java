/**
 * Records and reads the evidence that an automatic election needs. Each broker writes a
 * {@link io.github.kafkak3s.node.evidence.ReplicaReport} to Kafka's metadata log, which also has
 * every change of a setting or an assignment, including those that a broker missed while it was
 * down.
 */
package io.github.kafkak3s.node.evidence;
