package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Place;

/**
 * A Kafka property under {@code config:}.
 *
 * @param text the value as Kafka reads it; YAML lists are joined with commas
 * @param keyPlace the source location of the name
 * @param place the source location of the value
 */
public record Option(String text, Place keyPlace, Place place) {}
