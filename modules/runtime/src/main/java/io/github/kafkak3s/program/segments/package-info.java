/** Reads Kafka's segment files, for the backup and for the agent. */
package io.github.kafkak3s.program.segments;
