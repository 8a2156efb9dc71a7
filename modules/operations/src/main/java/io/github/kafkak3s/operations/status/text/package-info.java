/** Formats names, sizes, times and tables for the messages of {@code status}. */
package io.github.kafkak3s.operations.status.text;
