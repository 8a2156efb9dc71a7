package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kafka.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An entry of {@code spec.nodePools}: Kafka nodes with the same roles and settings. */
public final class PoolSpec extends SpecSection<PoolSpec> {
  static final SectionType<PoolSpec> SECTION_TYPE =
      new SectionType<>("pods with the same roles and volumes", PoolSpec::new);

  public static final Field<PoolSpec, List<Located<Role>>> ROLES = SECTION_TYPE.optional(
      "roles",
      ValueTypes.listOf(ValueTypes.choice(Role.CONTROLLER, Role.BROKER)),
      "[controller, broker]",
      "The KRaft roles of the pool's Kafka nodes.");
  public static final Field<PoolSpec, Integer> REPLICAS =
      SECTION_TYPE.required("replicas", ValueTypes.integer(1, 1000), "The number of pods.");
  public static final Field<PoolSpec, Integer> FIRST_NODE_ID = SECTION_TYPE.optional(
      "firstNodeId",
      ValueTypes.integer(0, 1_000_000_000),
      "0 if there is one pool; otherwise required",
      "The Kafka node id of the first pod. The other pods get consecutive ids. Node ids must"
          + " never change.");
  public static final Field<PoolSpec, String> ZONE = SECTION_TYPE.optional(
      "zone",
      FieldTypes.LABEL_VALUE,
      "none",
      "The zone of the pool's pods. It sets `broker.rack` and schedules the pods on"
          + " Kubernetes nodes with a matching topology.kubernetes.io/zone label.");
  public static final Field<PoolSpec, StorageSpec> STORAGE =
      SECTION_TYPE.required("storage", StorageSpec.SECTION_TYPE, "The volumes of each pod.");
  public static final Field<PoolSpec, Integer> RUN_AS_USER = SECTION_TYPE.optional(
      "runAsUser",
      ValueTypes.integer(1, Integer.MAX_VALUE),
      "1000, as in the image",
      "The user and group id of the containers. If you reuse existing volumes, it must"
          + " match the owner of their files.");
  public static final Field<PoolSpec, ResourcesSpec> RESOURCES = SECTION_TYPE.optional(
      "resources",
      ResourcesSpec.SECTION_TYPE,
      "see below",
      "CPU and memory of the Kafka container.");
  public static final Field<PoolSpec, Integer> HEAP = SECTION_TYPE.optional(
      "heap",
      FieldTypes.HEAP,
      "half the memory limit in whole MiB, at least 256m and at most 6g",
      "The JVM heap size. The rest of the memory limit is left for the page cache and JVM"
          + " overhead.");
  public static final Field<PoolSpec, List<Located<String>>> JVM_OPTIONS = SECTION_TYPE.optional(
      "jvmOptions",
      ValueTypes.listOf(ValueTypes.text(
          "a JVM option",
          "one option that starts with '-' and contains no spaces and no '$'",
          "-[^\\s$\\x00-\\x1F\\x7F]+")),
      List.of(),
      "none",
      "Additional JVM options, such as -XX:MaxGCPauseMillis=50.");
  public static final Field<PoolSpec, Map<String, Option>> CONFIG = SECTION_TYPE.optional(
      "config",
      FieldTypes.CONFIG_PROPERTIES,
      Map.of(),
      "none",
      "Kafka config properties for this pool only. They override `spec.config`.");
  public static final Field<PoolSpec, Spread> SPREAD = SECTION_TYPE.optional(
      "spread",
      ValueTypes.choice(Spread.values()),
      Spread.REQUIRED,
      "required",
      "Pod anti-affinity between pods with the same role. `required` never schedules two such"
          + " pods on the same Kubernetes node, `preferred` does so only if no other node is"
          + " available, and `none` disables anti-affinity. With `preferred` or `none`, the pods may"
          + " also share a node with the pods of pools that have `required`.");
  public static final Field<PoolSpec, Integer> TERMINATION_GRACE_PERIOD = SECTION_TYPE.optional(
      "terminationGracePeriodSeconds",
      TimeTypes.seconds(1, 3600),
      120,
      "120",
      "The number of seconds allowed for a controlled shutdown before the kubelet kills the"
          + " container.");
  public static final Field<PoolSpec, Map<String, Located<String>>> POD_LABELS =
      SECTION_TYPE.optional(
          "podLabels", FieldTypes.LABELS, Map.of(), "none", "Additional labels for the pods.");
  public static final Field<PoolSpec, Map<String, Located<String>>> POD_ANNOTATIONS =
      SECTION_TYPE.optional(
          "podAnnotations",
          FieldTypes.ANNOTATIONS,
          Map.of(),
          "none",
          "Additional annotations for the pods.");
  public static final Field<PoolSpec, String> RESTART = SECTION_TYPE.optional(
      "restart",
      ValueTypes.text(),
      "`spec.restart`",
      "An arbitrary string. Changing it triggers a rolling restart of this pool's pods.");

  static {
    PodSpecFields.declare(SECTION_TYPE, PodSpecFields.names());
  }

  private PoolSpec(ParsedEntries values) {
    super(values);
  }

  /** The anti-affinity of pods with the same role. */
  public enum Spread {
    /** Two pods never share a Kubernetes node. */
    REQUIRED,
    /** Two pods share a Kubernetes node only if no other node is available. */
    PREFERRED,
    /** No anti-affinity. */
    NONE
  }

  /** Returns the pool's roles, which default to both controller and broker. */
  public Located<List<Located<Role>>> roles() {
    return find(ROLES)
        .orElseGet(() -> new Located<>(
            Stream.of(Role.values())
                .map(role -> new Located<>(role, location(), false))
                .toList(),
            location(),
            false));
  }
}
