/** Diagnoses DNS, Services and NetworkPolicies. */
package io.github.kafkak3s.operations.status.diagnosis.network;
