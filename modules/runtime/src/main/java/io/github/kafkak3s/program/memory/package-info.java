/** The facts that must outlive a pod, which are stored in Kafka's metadata. */
package io.github.kafkak3s.program.memory;
