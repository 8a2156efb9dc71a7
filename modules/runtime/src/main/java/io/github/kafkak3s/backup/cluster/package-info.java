/** The state in Kafka that backups and restores share: history, progress, groups and retention. */
package io.github.kafkak3s.backup.cluster;
