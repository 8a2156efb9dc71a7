package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Base class for a successfully parsed section of kafka.yaml. Subclasses declare the fields, which
 * are read like {@code pool.get(PoolSpec.REPLICAS)}.
 *
 * @param <M> the subclass
 */
public abstract class SpecSection<M> {
  private final ParsedEntries values;

  SpecSection(ParsedEntries values) {
    this.values = values;
  }

  /**
   * The parsed entries of a YAML map.
   *
   * @param location the map's source location
   * @param entries the raw entries by key
   * @param parsedValues the parsed value of each field that is present
   */
  record ParsedEntries(
      SourceLocation location,
      Map<String, YamlMap.Entry> entries,
      Map<Field<?, ?>, Located<?>> parsedValues) {}

  /** Reports conflicts between fields. Called once after parsing. */
  void checkFieldConflicts(Findings findings) {}

  /** Returns the section's source location. */
  public final SourceLocation location() {
    return values.location();
  }

  /** Returns the value of a field that is required or has a default. */
  public final <T> Located<T> get(Field<M, T> field) {
    Optional<Located<T>> written = find(field);
    return written.isPresent()
        ? written.get()
        : new Located<>(
            field.fallback().or(() -> field.type().valueWhenOmitted(location())).orElseThrow(),
            location(),
            false);
  }

  /**
   * Returns the value of a field that is required or has a default, without its source location.
   */
  public final <T> T value(Field<M, T> field) {
    return get(field).value();
  }

  /** Returns a field's value without its source location, or empty if the field is omitted. */
  public final <T> Optional<T> optionalValue(Field<M, T> field) {
    return find(field).map(Located::value);
  }

  /** Returns a field's value, or empty if the field is omitted. */
  // The cast is safe, because the value was parsed by the field's own type.
  @SuppressWarnings("unchecked")
  public final <T> Optional<Located<T>> find(Field<M, T> field) {
    return Optional.ofNullable((Located<T>) values.parsedValues().get(field));
  }

  /**
   * Returns the {@link PodSpecFields} that are set in this section, by name. Each value is a tree
   * of maps, lists and scalars, paired with the source location of the field's key.
   */
  public final Map<String, Located<Object>> podFields() {
    Map<String, Located<Object>> fields = new TreeMap<>();
    for (Field<?, ?> field : values.parsedValues().keySet()) {
      if (field.type() instanceof PodFieldType) {
        SourceLocation key = values.entries().get(field.name()).keyLocation();
        fields.put(
            field.name(), Located.at(key, values.parsedValues().get(field).value()));
      }
    }
    return fields;
  }
}
