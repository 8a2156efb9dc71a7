/** Read-only queries about a running cluster, answered by {@code kubectl} or from saved output. */
package io.github.kafkak3s.operations.kubectl;
