/**
 * The restarter, which replaces the outdated pods of {@code OnDelete} StatefulSets through the
 * Eviction API, and deletes backup Jobs that cannot start. It also restarts pods whose certificate
 * was renewed. It runs in the Kafka image, keeps no state, and has no Kafka credentials.
 */
package io.github.kafkak3s.restarter;
