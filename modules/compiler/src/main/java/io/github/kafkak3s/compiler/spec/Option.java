package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.SourceLocation;

/**
 * A Kafka property under {@code config:}.
 *
 * @param text the value as Kafka reads it; YAML lists are joined with commas
 * @param keyLocation the source location of the name
 * @param location the source location of the value
 */
public record Option(String text, SourceLocation keyLocation, SourceLocation location) {}
