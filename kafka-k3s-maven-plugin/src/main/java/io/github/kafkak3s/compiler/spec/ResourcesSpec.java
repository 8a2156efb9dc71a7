package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.Map;

/** The {@code resources} section of a pool, which has the same format as in Kubernetes. */
public final class ResourcesSpec extends Fields<ResourcesSpec> {
  private static final ValueType<Map<String, Located<Quantity>>> AMOUNTS =
      Types.mapOf(FieldTypes.LABEL_KEY, FieldTypes.QUANTITY);

  static final RecordType<ResourcesSpec> SHAPE =
      new RecordType<>("CPU and memory of the Kafka container", ResourcesSpec::new);

  public static final Field<ResourcesSpec, Map<String, Located<Quantity>>> REQUESTS =
      SHAPE.optional(
          "requests",
          AMOUNTS,
          Map.of(),
          "cpu 500m; memory 1Gi for brokers, 512Mi for dedicated controllers",
          "The resource requests of the Kafka container. Omitted resources keep their"
              + " defaults.");
  public static final Field<ResourcesSpec, Map<String, Located<Quantity>>> LIMITS = SHAPE.optional(
      "limits",
      AMOUNTS,
      Map.of(),
      "memory 1Gi for brokers, 512Mi for dedicated controllers",
      "The resource limits of the Kafka container. Omitted resources keep their defaults.");

  private ResourcesSpec(Values values) {
    super(values);
  }
}
