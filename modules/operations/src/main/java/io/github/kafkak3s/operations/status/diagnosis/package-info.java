/**
 * Step 3 of {@code status}: finds the problems in the model. Each subpackage covers one subject.
 */
package io.github.kafkak3s.operations.status.diagnosis;
