/**
 * The program that backs up and restores topics. It runs in Kafka's image and mounts the volumes of
 * a broker. It delegates storage, encryption, deduplication and expiry to restic.
 *
 * <p>{@link io.github.kafkak3s.backup.Main} is the entry point. A backup is one restic snapshot
 * that contains the broker's segment files and a manifest. A restore rebuilds the directory of each
 * partition and then creates the topic on that broker, which loads the rebuilt directories.
 */
package io.github.kafkak3s.backup;
