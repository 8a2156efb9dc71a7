/**
 * The program that backs up and restores topics. It runs in Kafka's image, next to a broker and on
 * the same volumes, and leaves storage, encryption, deduplication and expiry to restic.
 *
 * <p>{@link io.github.kafkak3s.backup.Main} is the entry point. A backup is one restic snapshot of
 * the broker's segment files and a manifest. A restore rebuilds the directory of each partition,
 * and then creates the topic on that broker, which opens the directories it finds.
 */
package io.github.kafkak3s.backup;
