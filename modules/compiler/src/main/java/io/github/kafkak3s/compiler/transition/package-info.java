/**
 * Compares a new bundle with the committed bundle, which is assumed to be running. Reports unsafe
 * changes and lists the required manual steps.
 */
package io.github.kafkak3s.compiler.transition;
