/** Reads, links and rebuilds Kafka's segment files. */
package io.github.kafkak3s.backup.segments;
