/** Diagnoses topics, users, partition moves, and the provisioner that manages them. */
package io.github.kafkak3s.operations.status.diagnosis.topics;
