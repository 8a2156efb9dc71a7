/**
 * The program that backs up and restores topics. It runs in Kafka's image and mounts the volumes of
 * a broker. It delegates storage, encryption, deduplication and expiry to restic.
 *
 * <p>{@link io.github.kafkak3s.backup.Main} is the entry point. A backup is one restic snapshot
 * that contains the broker's segment files and a manifest. A restore rebuilds the directory of each
 * partition as of one moment, creates the partition on the first broker, which loads the rebuilt
 * directory, and then moves its replicas.
 */
package io.github.kafkak3s.backup;
