/**
 * Runs random sequences of commits, backups and failures against the jars of generated bundles, a
 * real broker and restic. {@code Sequence} applies the events, and {@code Invariants} checks them.
 */
package io.github.kafkak3s.sequences;
