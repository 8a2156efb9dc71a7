/**
 * The resolved cluster model: kafka.yaml with all defaults applied. The types are immutable and
 * independent of YAML and of the Kubernetes model.
 */
package io.github.kafkak3s.compiler.cluster;
