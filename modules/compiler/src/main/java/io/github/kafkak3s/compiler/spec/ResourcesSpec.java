package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.Map;

/** The {@code resources} section of a pool, which has the same format as in Kubernetes. */
public final class ResourcesSpec extends SpecSection<ResourcesSpec> {
  private static final ValueType<Map<String, Located<Quantity>>> QUANTITY_MAP_TYPE =
      ValueTypes.mapOf(FieldTypes.LABEL_KEY, FieldTypes.QUANTITY);

  static final SectionType<ResourcesSpec> SECTION_TYPE =
      new SectionType<>("CPU and memory of the Kafka container", ResourcesSpec::new);

  public static final Field<ResourcesSpec, Map<String, Located<Quantity>>> REQUESTS =
      SECTION_TYPE.optional(
          "requests",
          QUANTITY_MAP_TYPE,
          Map.of(),
          "cpu 500m; memory 1Gi for brokers, 512Mi for dedicated controllers",
          "The resource requests of the Kafka container. Omitted resources keep their"
              + " defaults.");
  public static final Field<ResourcesSpec, Map<String, Located<Quantity>>> LIMITS =
      SECTION_TYPE.optional(
          "limits",
          QUANTITY_MAP_TYPE,
          Map.of(),
          "memory 1Gi for brokers, 512Mi for dedicated controllers",
          "The resource limits of the Kafka container. Omitted resources keep their defaults.");

  private ResourcesSpec(ParsedEntries values) {
    super(values);
  }
}
