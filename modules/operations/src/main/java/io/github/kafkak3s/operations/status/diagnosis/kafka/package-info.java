/** Diagnoses the quorum, the brokers and the availability of partitions. */
package io.github.kafkak3s.operations.status.diagnosis.kafka;
