/**
 * Gives offline partitions a leader when Kafka waits for a replica that has lost its disk or does
 * not return. Kafka's own unclean election takes the first running replica, however short its log
 * is. These classes compare the logs first.
 */
package io.github.kafkak3s.node.election;
