package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.List;
import java.util.Map;

/** The {@code storage} section of a pool, which describes the volumes of each pod. */
public final class StorageSpec extends SpecSection<StorageSpec> {
  public static final String LOG_DIR_PATTERN =
      "\\.|[A-Za-z0-9_][A-Za-z0-9._-]*(/[A-Za-z0-9_][A-Za-z0-9._-]*){0,4}(<id>)?";

  private static final ValueType<String> ABSOLUTE_PATH = ValueTypes.text(
      "an absolute path",
      "a path such as /mnt/kafka, with letters, digits, '.', '_' and '-', and without '..'",
      "(?:/(?![.]{1,2}(?:/|$))[A-Za-z0-9._-]{1,255}){1,32}/?");

  static final SectionType<StorageSpec> SECTION_TYPE =
      new SectionType<>("the volumes of each pod", StorageSpec::new);

  public static final Field<StorageSpec, Quantity> SIZE =
      SECTION_TYPE.required("size", FieldTypes.QUANTITY, "The size of each volume.");
  public static final Field<StorageSpec, String> CLASS = SECTION_TYPE.optional(
      "class",
      FieldTypes.DNS_NAME,
      "local-path",
      "local-path",
      "The storage class. `local-path`, the K3s default, stores data in a directory on one"
          + " Kubernetes node and pins the pod to that node.");
  public static final Field<StorageSpec, Integer> VOLUMES = SECTION_TYPE.optional(
      "volumes",
      ValueTypes.integer(1, 20),
      1,
      "1",
      "The number of volumes per pod. More than one means JBOD. It cannot change later.");
  public static final Field<StorageSpec, String> LOG_DIR = SECTION_TYPE.optional(
      "logDir",
      ValueTypes.text(
          "a relative directory such as data, kafka/data, kafka-log<id> or \".\"", LOG_DIR_PATTERN),
      "none (the volumes are new)",
      "The existing log directory on each volume. Set it only to reuse the volumes of"
          + " another installation. `<id>` is replaced by the node id, and `.` means the volume"
          + " root (see taking-over-disks.md).");

  public static final Field<StorageSpec, List<Located<String>>> NODES = SECTION_TYPE.optional(
      "nodes",
      ValueTypes.listOf(ValueTypes.name(
          "a node name",
          "the label kubernetes.io/hostname of a Kubernetes node, which in K3s is its name",
          FieldTypes.DNS_SUBDOMAIN_REGEX,
          63)),
      "none (the storage class creates the volumes)",
      "The Kubernetes node of each pod, starting with pod 0. Each volume is then a `local`"
          + " PersistentVolume in the bundle, so the pods find their records in a new Kubernetes"
          + " cluster (see declared-volumes.md).");
  public static final Field<StorageSpec, List<Located<String>>> PATH = SECTION_TYPE.optional(
      "path",
      ValueTypes.listOf(ABSOLUTE_PATH),
      List.of(),
      "none",
      "The parent directory of the volumes on `nodes`. A volume is the directory"
          + " `<path>/<namespace>/<PVC name>`, which you must create. With several `volumes`, give"
          + " one path for all of them, or one for each.");
  public static final Field<StorageSpec, Map<String, Located<String>>> DIRECTORIES =
      SECTION_TYPE.optional(
          "directories",
          ValueTypes.mapOf(FieldTypes.DNS_NAME, ABSOLUTE_PATH),
          Map.of(),
          "none",
          "The directories of single volumes, by PVC name, such as `data-kafka-0`. They override"
              + " `path`, for example with the existing directories of `local-path`.");

  private StorageSpec(ParsedEntries values) {
    super(values);
  }
}
