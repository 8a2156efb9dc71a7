package io.github.kafkak3s.operations.status.model;

/**
 * A broker that is registered with the controller.
 *
 * @param rack the value of {@code broker.rack}; empty if the broker has none
 * @param isFenced whether the broker has stopped sending heartbeats
 */
public record BrokerRegistration(int id, String rack, boolean isFenced) {}
