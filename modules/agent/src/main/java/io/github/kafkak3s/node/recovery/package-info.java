/** Holds back a broker with a new disk, and brings offline partitions back online. */
package io.github.kafkak3s.node.recovery;
