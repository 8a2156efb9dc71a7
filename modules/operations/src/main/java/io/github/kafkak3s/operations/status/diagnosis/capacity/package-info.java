/** Diagnoses heaps, disks and connection limits that are almost exhausted. */
package io.github.kafkak3s.operations.status.diagnosis.capacity;
