/** Diagnoses rolling updates, and drift from the committed manifests. */
package io.github.kafkak3s.operations.status.diagnosis.rollout;
