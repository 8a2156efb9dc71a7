/** Diagnoses backups and restores. */
package io.github.kafkak3s.operations.status.diagnosis.backups;
