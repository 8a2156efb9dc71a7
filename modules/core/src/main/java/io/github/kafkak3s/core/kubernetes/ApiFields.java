package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The immutable schemas of the kinds used in Kafka deployments, from the Kubernetes 1.36 OpenAPI
 * document, including alpha fields.
 */
public final class ApiFields {
  private static final String RESOURCE = "fields.txt";
  private static final ApiFields INSTANCE = new ApiFields();

  /** The kind of value that a field holds. */
  public enum Shape {
    TEXT,
    INTEGER,
    NUMBER,
    BOOLEAN,
    /** A resource quantity such as {@code 500m} or {@code 1Gi}. */
    QUANTITY,
    /** An integer or a string, such as a port name or a percentage. */
    PORT,
    /** A timestamp. */
    TIME,
    /** Base64-encoded bytes. */
    BYTES,
    ANY,
    /** An object with declared fields. */
    OBJECT,
    /** A map with arbitrary keys. */
    MAP,
    LIST
  }

  /**
   * The type of a field.
   *
   * @param shape the kind of value
   * @param item the element type of a map or list; otherwise empty
   * @param fields the fields of an object; otherwise empty
   * @param name the type name of an object; otherwise empty
   */
  public record Type(Shape shape, Optional<Type> item, Map<String, Type> fields, String name) {
    private static Type of(Shape shape) {
      return new Type(shape, Optional.empty(), Map.of(), "");
    }

    private static Type of(Shape shape, Type item) {
      return new Type(shape, Optional.of(item), Map.of(), "");
    }

    /** Returns the type of the value under a key, or null if there is no such field. */
    public Type fieldType(String name) {
      return shape == Shape.MAP ? item.orElseThrow() : fields.get(name);
    }

    /** Does not print nested types, because Kubernetes types can be recursive. */
    @Override
    public String toString() {
      return shape + " of " + fields.size() + " fields";
    }

    /** Compares by identity, because Kubernetes types can be recursive. */
    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(this);
    }
  }

  private final Map<String, Type> kinds = new HashMap<>();

  /** Reads the schemas from {@code fields.txt}. */
  private ApiFields() {
    Map<String, Map<String, Type>> types = new HashMap<>();
    Map<String, Type> fields = Map.of();
    for (String line : Resources.readText(ApiFields.class, RESOURCE).split("\n")) {
      String[] words = line.split(" ");
      if (line.charAt(0) == ' ') {
        fields.put(words[1], parseType(words[2], types));
      } else if (words[0].equals("type")) {
        fields = types.computeIfAbsent(words[1], name -> new LinkedHashMap<>());
      } else {
        kinds.put(words[1] + " " + words[2], parseType(words[3], types));
      }
    }
  }

  public static ApiFields instance() {
    return INSTANCE;
  }

  private static Type parseType(String text, Map<String, Map<String, Type>> types) {
    char first = text.charAt(0);
    if (first == '{' || first == '[') {
      Type item = parseType(text.substring(1, text.length() - 1), types);
      return Type.of(first == '{' ? Shape.MAP : Shape.LIST, item);
    }
    // Object type names are capitalized; primitive shapes are not.
    if (Character.isLowerCase(first)) {
      return Type.of(Shape.valueOf(text.toUpperCase(Locale.ROOT)));
    }
    Map<String, Type> fields = types.computeIfAbsent(text, name -> new LinkedHashMap<>());
    return new Type(Shape.OBJECT, Optional.empty(), Collections.unmodifiableMap(fields), text);
  }

  /**
   * Returns the schema of a Kubernetes kind.
   *
   * @param apiVersion the group and version, such as {@code apps/v1}
   * @param kind the kind, such as {@code StatefulSet}
   */
  public Optional<Type> findSchema(String apiVersion, String kind) {
    return Optional.ofNullable(kinds.get(apiVersion + " " + kind));
  }
}
