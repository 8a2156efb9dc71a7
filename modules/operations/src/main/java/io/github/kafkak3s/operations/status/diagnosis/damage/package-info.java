/** Diagnoses damaged replicas, and disks that do not fit the cluster. */
package io.github.kafkak3s.operations.status.diagnosis.damage;
