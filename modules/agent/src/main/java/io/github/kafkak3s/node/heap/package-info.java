/** Protects the heap of a Kafka node. */
package io.github.kafkak3s.node.heap;
