package io.github.kafkak3s.compiler.spec;

import java.util.Map;

/** The {@code metadata} section: the cluster's name, namespace, labels and annotations. */
public final class Metadata extends Fields<Metadata> {
  static final RecordType<Metadata> SHAPE = new RecordType<>("name and namespace", Metadata::new);

  public static final Field<Metadata, String> NAME = SHAPE.required(
      "name",
      FieldTypes.DNS_LABEL,
      "The cluster's name. The names of all objects are derived from it, so it "
          + "cannot change later.");
  public static final Field<Metadata, String> NAMESPACE = SHAPE.optional(
      "namespace", FieldTypes.DNS_LABEL, "the cluster's name", "The namespace of every object.");
  public static final Field<Metadata, Map<String, Located<String>>> LABELS = SHAPE.optional(
      "labels",
      FieldTypes.LABELS,
      Map.of(),
      "none",
      "Additional labels for all generated objects. They are not added to selectors, pods"
          + " or PVCs.");
  public static final Field<Metadata, Map<String, Located<String>>> ANNOTATIONS = SHAPE.optional(
      "annotations",
      FieldTypes.ANNOTATIONS,
      Map.of(),
      "none",
      "Additional annotations for all generated objects.");

  private Metadata(Values values) {
    super(values);
  }

  /** Returns the namespace of every object, which defaults to the cluster name. */
  public String effectiveNamespace() {
    return find(NAMESPACE).orElse(get(NAME)).value();
  }
}
