package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Map;
import java.util.Optional;

/**
 * The type of a kafka.yaml field. It parses values and describes them in the JSON Schema, the
 * reference page and messages.
 *
 * @param <T> the type of the parsed value
 */
interface ValueType<T> {
  /** Parses a value, or reports an error and returns empty. */
  Optional<T> read(YamlNode node, Findings findings);

  /**
   * Returns the JSON Schema (draft-07) of a value.
   *
   * @param partial whether the value is in a merge patch, where no field is required and null
   *     removes a field
   */
  Map<String, Object> schema(boolean partial);

  /**
   * Returns the value of an omitted field of this type, if it has one.
   *
   * @param location the location of the enclosing map
   */
  default Optional<T> valueWhenOmitted(SourceLocation location) {
    return Optional.empty();
  }

  /**
   * Replaces each list of names that stands for a map with that map, so that an environment can be
   * merged into it. Returns other nodes unchanged.
   */
  default YamlNode expandNameLists(YamlNode node) {
    return node;
  }

  /** Describes the type for messages, such as {@code an integer from 1 to 9}. */
  String description();

  /**
   * Describes the type for the reference page, where named types link to a shared table.
   *
   * @param types receives the definitions of named types
   */
  default String describeForReferencePage(Map<String, String> types) {
    return description();
  }

  /** Returns the sections nested in this type by relative path, for the reference page. */
  default Map<String, SectionType<?>> nestedSections() {
    return Map.of();
  }

  /** Registers a named type for the reference page's type table and returns a link to it. */
  static String registerNamedType(String name, String definition, Map<String, String> types) {
    types.put(name, definition);
    return "[" + name + "](#types)";
  }

  /** A type whose values are non-null YAML scalars. */
  interface Scalar<T> extends ValueType<T> {
    /** Parses a scalar, or reports an error and returns empty. */
    Optional<T> parse(YamlScalar scalar, Findings findings);

    @Override
    default Optional<T> read(YamlNode node, Findings findings) {
      return node instanceof YamlScalar scalar && !scalar.isNull()
          ? parse(scalar, findings)
          : ValueTypes.reportWrongType(node, description(), findings);
    }
  }
}
