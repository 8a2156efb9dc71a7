/** The ledger: a topic in which backups and restores record their progress. */
package io.github.kafkak3s.program.ledger;
