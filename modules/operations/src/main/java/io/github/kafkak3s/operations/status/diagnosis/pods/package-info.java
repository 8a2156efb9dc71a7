/** Diagnoses pods that are missing, do not start, or are not ready. */
package io.github.kafkak3s.operations.status.diagnosis.pods;
