/**
 * Diagnoses the health of a running cluster and the causes of its problems, from live or saved
 * {@code kubectl} output.
 */
package io.github.kafkak3s.operations.status;
