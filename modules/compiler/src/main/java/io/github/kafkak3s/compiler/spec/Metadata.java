package io.github.kafkak3s.compiler.spec;

import java.util.Map;

/** The {@code metadata} section: the cluster's name, namespace, labels and annotations. */
public final class Metadata extends SpecSection<Metadata> {
  static final SectionType<Metadata> SECTION_TYPE =
      new SectionType<>("name and namespace", Metadata::new);

  public static final Field<Metadata, String> NAME = SECTION_TYPE.required(
      "name",
      FieldTypes.DNS_LABEL,
      "The cluster's name. The names of all objects are derived from it, so it "
          + "cannot change later.");
  public static final Field<Metadata, String> NAMESPACE = SECTION_TYPE.optional(
      "namespace", FieldTypes.DNS_LABEL, "the cluster's name", "The namespace of every object.");
  public static final Field<Metadata, Map<String, Located<String>>> LABELS = SECTION_TYPE.optional(
      "labels",
      FieldTypes.LABELS,
      Map.of(),
      "none",
      "Additional labels for all generated objects. They are not added to selectors, pods"
          + " or PVCs.");
  public static final Field<Metadata, Map<String, Located<String>>> ANNOTATIONS =
      SECTION_TYPE.optional(
          "annotations",
          FieldTypes.ANNOTATIONS,
          Map.of(),
          "none",
          "Additional annotations for all generated objects.");

  private Metadata(ParsedEntries values) {
    super(values);
  }

  /** Returns the namespace of every object, which defaults to the cluster name. */
  public String effectiveNamespace() {
    return find(NAMESPACE).orElse(get(NAME)).value();
  }
}
