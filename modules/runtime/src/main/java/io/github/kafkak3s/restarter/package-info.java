/**
 * The restarter, which replaces the outdated pods of {@code OnDelete} StatefulSets through the
 * Eviction API, and deletes backup Jobs that cannot start. It runs in the Kafka image, keeps no
 * state, and does not connect to Kafka.
 */
package io.github.kafkak3s.restarter;
