/** Lets a running Kafka node reach the other nodes while DNS is down. */
package io.github.kafkak3s.node.peers;
