/** Measures the progress of Kafka's start, for the startup probe and the {@code status} goal. */
package io.github.kafkak3s.node.start;
