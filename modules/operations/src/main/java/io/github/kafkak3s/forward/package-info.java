/**
 * A proxy that makes the brokers of a cluster reachable locally through {@code kubectl
 * port-forward}. It runs in a separate JVM with the Kafka client library on the classpath.
 */
package io.github.kafkak3s.forward;
