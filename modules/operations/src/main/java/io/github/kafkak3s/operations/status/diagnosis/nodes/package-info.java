/** Diagnoses the Kubernetes nodes. */
package io.github.kafkak3s.operations.status.diagnosis.nodes;
