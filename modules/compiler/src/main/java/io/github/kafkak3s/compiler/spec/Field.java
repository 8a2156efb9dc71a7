package io.github.kafkak3s.compiler.spec;

import java.util.Optional;

/**
 * A kafka.yaml field. It is declared in a {@link SectionType} and serves as the key for reading its
 * value.
 *
 * @param <M> the section that contains the field
 * @param <T> the type of the parsed value
 * @param name the YAML key
 * @param type the type that parses and validates the value
 * @param fallback the default value, if it is constant
 * @param defaultDescription a human-readable description of the default; empty for a required field
 * @param doc the field's description for the reference page and the JSON Schema
 */
public record Field<M, T>(
    String name,
    ValueType<T> type,
    boolean required,
    Optional<T> fallback,
    String defaultDescription,
    String doc) {}
