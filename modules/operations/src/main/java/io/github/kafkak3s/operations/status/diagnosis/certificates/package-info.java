/** Diagnoses certificates, CAs and cert-manager. */
package io.github.kafkak3s.operations.status.diagnosis.certificates;
