/**
 * Runs the Kafka nodes of a bundle as local processes, and manages their files, addresses, disks
 * and lifecycle. The code that runs inside those processes is in {@code local.child}.
 */
package io.github.kafkak3s.brokers.local;
