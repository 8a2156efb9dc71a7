/** Keeps apart the disks of two installations that have the same cluster id. */
package io.github.kafkak3s.node.lineage;
