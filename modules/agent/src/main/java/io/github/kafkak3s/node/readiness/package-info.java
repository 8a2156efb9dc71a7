/** Checks whether a Kafka node is in sync. */
package io.github.kafkak3s.node.readiness;
