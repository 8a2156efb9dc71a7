/** Measures a node's use of heap, disk and connections, and serves the metrics. */
package io.github.kafkak3s.node.usage;
