/**
 * Models running Kafka nodes: their configuration, listeners, disks and voters, and the clusters
 * they form.
 */
package io.github.kafkak3s.manifests.nodes;
