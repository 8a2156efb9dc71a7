/** Measures the pod network between the Kafka nodes. */
package io.github.kafkak3s.node.network;
