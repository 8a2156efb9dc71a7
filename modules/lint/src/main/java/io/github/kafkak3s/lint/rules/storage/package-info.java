/** Storage rules (KK60xx): PVCs, log directories and retention. */
package io.github.kafkak3s.lint.rules.storage;
