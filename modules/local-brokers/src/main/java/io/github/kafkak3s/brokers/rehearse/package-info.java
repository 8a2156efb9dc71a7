/**
 * Rehearsals: real brokers from a bundle go through a rolling update and failures while clients
 * produce and consume. The observations are compared with the availability model.
 */
package io.github.kafkak3s.brokers.rehearse;
