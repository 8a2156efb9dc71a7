/** Diagnoses the failures that the agents report about themselves. */
package io.github.kafkak3s.operations.status.diagnosis.agent;
