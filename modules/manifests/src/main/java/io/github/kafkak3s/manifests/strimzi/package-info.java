/**
 * Reads Strimzi's {@code Kafka}, {@code KafkaNodePool} and {@code KafkaTopic} resources, in the API
 * versions v1 and v1beta2.
 */
package io.github.kafkak3s.manifests.strimzi;
