/**
 * Step 1 of {@code status}: queries kubectl or saved files, and parses the answers into the model.
 */
package io.github.kafkak3s.operations.status.collect;
