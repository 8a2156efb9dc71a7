/**
 * Classes that several parts of {@code node.jar} share: the node's config, connections to other
 * nodes, the metrics of the Kafka server in this JVM, and background threads.
 */
package io.github.kafkak3s.node.common;
