/**
 * Reads the nodes and the Prometheus of a Kubernetes cluster, and fits a new Kafka cluster to them.
 */
package io.github.kafkak3s.operations.survey;
