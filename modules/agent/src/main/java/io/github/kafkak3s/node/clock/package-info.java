/** Compares the clocks of the Kafka nodes, and stops Kafka if its clock endangers the cluster. */
package io.github.kafkak3s.node.clock;
