/** Loads topics from a backup into the running cluster. */
package io.github.kafkak3s.backup.restore;
