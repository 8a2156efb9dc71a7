package io.github.kafkak3s.operations.status.model;

/**
 * A dynamic broker setting. Kafka stores it in the cluster metadata, and it overrides the
 * properties file.
 *
 * @param broker the broker id; empty for a cluster-wide default
 */
public record DynamicBrokerSetting(String broker, String name, String value) {}
