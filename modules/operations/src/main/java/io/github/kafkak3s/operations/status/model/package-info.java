/**
 * Step 2 of {@code status}: the declared and the observed state of a cluster. A fact that could not
 * be observed is unknown, not absent.
 */
package io.github.kafkak3s.operations.status.model;
