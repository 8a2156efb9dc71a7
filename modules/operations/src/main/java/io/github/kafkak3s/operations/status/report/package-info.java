/** Step 4 of {@code status}: formats the model and the problems for people and for scripts. */
package io.github.kafkak3s.operations.status.report;
