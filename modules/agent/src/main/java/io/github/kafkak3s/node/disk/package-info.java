/** Watches a node's disks, and deletes the files that a killed backup has left on them. */
package io.github.kafkak3s.node.disk;
