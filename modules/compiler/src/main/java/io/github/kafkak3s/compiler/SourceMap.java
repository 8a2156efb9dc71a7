package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.Field;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.compiler.spec.PatchOperation;
import io.github.kafkak3s.compiler.spec.PatchSpec;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.spec.SpecSection;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Maps a value in a generated object back to its source location in kafka.yaml: the key of the
 * field that the value comes from, or the nearest parent key if that field is omitted. The
 * {@link PodSpecFields} record their own locations. Every other kafka.yaml field must be mapped in
 * this class, which {@code EveryFieldTest} enforces.
 */
public record SourceMap(KafkaFile file) {
  private static final String PROPERTY_NAME_REGEX = "[a-z][a-z0-9-]*(\\.[a-z0-9-]+)+";
  private static final String CONTAINERS_PREFIX = "containers/";
  private static final String POD_SPEC_POINTER = "/spec/template/spec/";

  /** The kafka.yaml field that each computed Kafka property is derived from. */
  private static final Map<String, String> FIELDS_BY_OPTION = Map.ofEntries(
      Map.entry("process.roles", "roles"),
      Map.entry("node.id", "firstNodeId"),
      Map.entry("broker.rack", "zone"),
      Map.entry("log.dirs", "storage"),
      Map.entry("metadata.log.dir", "storage"),
      Map.entry("listeners", "listeners"),
      Map.entry("advertised.listeners", "listeners"),
      Map.entry("listener.security.protocol.map", "listeners"),
      Map.entry("inter.broker.listener.name", "listeners"),
      Map.entry("controller.listener.names", "listeners"),
      Map.entry("early.start.listeners", "listeners"));

  /**
   * A value in a generated object.
   *
   * @param kind the object's kind
   * @param name the object's name
   * @param pointer the value's JSON pointer in the object
   * @param text the value; for a multi-line block, the relevant line, such as
   *     {@code num.partitions=3}
   */
  public record GeneratedValue(String kind, String name, String pointer, String text) {}

  /**
   * Returns the location in kafka.yaml that the user must edit to fix a finding.
   *
   * @param field the field to edit; empty to derive it from {@code value}
   * @param property the Kafka property that the finding concerns; ignored if it is not a property
   *     name
   * @param value the generated value that the finding points to
   */
  public SourceLocation locate(String field, String property, GeneratedValue value) {
    SourceLocation patch = findPatchLocation(value);
    if (patch != null) {
      return patch;
    }
    if (!field.isEmpty()) {
      String pool = poolNameOf(value.name(), value.kind().equals("ConfigMap") ? "-config" : "");
      return fieldLocation(pool, field);
    }
    if (value.pointer().startsWith("/metadata")) {
      return metadataLocation(value);
    }
    if (matchesPatchTarget(value.name(), file.name() + "-restore")
        && isSetInSpec(KafkaSpec.RESTORE)) {
      return nearestKeyLocation("spec", "restore");
    }
    if (belongsToBackup(value)) {
      return nearestKeyLocation("spec", "backup");
    }
    if (value.pointer().startsWith(POD_SPEC_POINTER)) {
      Located<Object> passed =
          podFields(value).get(JsonPointer.tokens(value.pointer()).get(3));
      if (passed != null) {
        return passed.location();
      }
    }
    if (belongsToRestarter(value)) {
      return value.pointer().endsWith("/image")
          ? imageLocation()
          : nearestKeyLocation("spec", "restarter");
    }
    return switch (value.kind()) {
      case "StatefulSet" -> poolFieldLocation(poolNameOf(value.name(), ""), value);
      case "ConfigMap" ->
        value.name().contains("-provision")
            ? topicOrUserLocation(value.text())
            : configMapValueLocation(poolNameOf(value.name(), "-config"), property, value);
      case "Kustomization" ->
        value.pointer().startsWith("/images")
            ? imageLocation()
            : nearestKeyLocation("spec", "extraManifests");
      case "Deployment" ->
        value.name().endsWith("-provision")
            ? topicsOrUsersLocation()
            : nearestKeyLocation(
                "spec", "metrics", value.pointer().endsWith("/image") ? "exporter" : "");
      case "PodMonitor", "PrometheusRule" -> nearestKeyLocation("spec", "metrics");
      case "PodDisruptionBudget" -> nearestKeyLocation("spec", "podDisruptionBudget");
      case "NetworkPolicy" ->
        nearestKeyLocation("spec", belongsToExporter(value) ? "metrics" : "networkPolicy");
      case "Certificate" -> nearestKeyLocation("spec", "tls");
      case "Service", "Gateway", "TLSRoute" -> nearestKeyLocation("spec", "listeners");
      case "Namespace" -> nearestKeyLocation("spec", "namespace");
      case "Job" -> topicsOrUsersLocation();
      default -> nearestKeyLocation("spec");
    };
  }

  /** Returns the pod spec fields that kafka.yaml passes through to an object's pods. */
  private Map<String, Located<Object>> podFields(GeneratedValue value) {
    if (value.kind().equals("StatefulSet")) {
      Located<PoolSpec> pool =
          file.spec().value(KafkaSpec.NODE_POOLS).get(poolNameOf(value.name(), ""));
      return pool == null ? Map.of() : pool.value().podFields();
    }
    return belongsToExporter(value)
        ? file.spec()
            .optionalValue(KafkaSpec.METRICS)
            .map(SpecSection::podFields)
            .orElse(Map.of())
        : PodSpecFields.provisionerSchedulingFields(file.spec());
  }

  private boolean belongsToBackup(GeneratedValue value) {
    return isSetInSpec(KafkaSpec.BACKUP)
        && (value.kind().equals("CronJob")
            || value.name().equals(file.name() + "-backup")
            || value.kind().equals("Job")
                && matchesPatchTarget(value.name(), file.name() + "-check"));
  }

  private boolean belongsToRestarter(GeneratedValue value) {
    String name = file.name() + "-restarter";
    return switch (value.kind()) {
      case "StatefulSet" ->
        value.pointer().startsWith("/spec/updateStrategy") && isSetInSpec(KafkaSpec.RESTARTER);
      case "ConfigMap" -> value.name().equals(name + "-program");
      default -> value.name().equals(name);
    };
  }

  private boolean isSetInSpec(Field<KafkaSpec, ?> field) {
    return file.spec().find(field).isPresent();
  }

  private boolean belongsToExporter(GeneratedValue value) {
    return value.name().equals(file.name() + "-exporter");
  }

  private SourceLocation topicsOrUsersLocation() {
    return nearestKeyLocation(
        "spec", file.spec().value(KafkaSpec.TOPICS).isEmpty() ? "users" : "topics");
  }

  /**
   * Returns the source location of the topic or user that is named in a line of the provisioner's
   * state file, such as {@code topic orders partitions=12}.
   */
  private SourceLocation topicOrUserLocation(String line) {
    return StateLine.parse(line, topicsOrUsersLocation())
        .map(state -> switch (state.kind()) {
          case DRAIN -> nearestKeyLocation("spec", "drain");
          case THROTTLE -> nearestKeyLocation("spec", "rebalance", "throttle");
          case TOPIC -> nearestKeyLocation("spec", "topics", state.name());
          case USER, ALLOW, DENY -> nearestKeyLocation("spec", "users", state.name());
          default -> state.location();
        })
        .orElseGet(this::topicsOrUsersLocation);
  }

  private SourceLocation imageLocation() {
    SourceLocation image = nearestKeyLocation("spec", "image", "tag");
    return file.spec().find(KafkaSpec.IMAGE).isPresent()
        ? image
        : nearestKeyLocation("spec", "version");
  }

  /** Returns the location of the last patch operation that wrote the value, or null. */
  private SourceLocation findPatchLocation(GeneratedValue value) {
    SourceLocation found = null;
    for (PatchSpec patch : Located.withoutLocations(file.spec().value(KafkaSpec.PATCHES))) {
      boolean isHere =
          patch.value(PatchSpec.TARGET).value(PatchSpec.Target.KIND).equals(value.kind())
              && matchesPatchTarget(
                  value.name(), patch.value(PatchSpec.TARGET).value(PatchSpec.Target.NAME));
      for (Located<PatchOperation> operation :
          isHere ? patch.value(PatchSpec.PATCH) : List.<Located<PatchOperation>>of()) {
        String path = operation.value().path();
        if (!path.isEmpty() && (value.pointer() + "/").startsWith(path + "/")) {
          found = operation.location();
        }
      }
    }
    return found;
  }

  /**
   * Returns whether a patch targets the named object, ignoring a hash suffix in the object's name.
   */
  private static boolean matchesPatchTarget(String name, String targetName) {
    return name.equals(targetName)
        || name.startsWith(targetName + "-")
            && name.substring(targetName.length()).matches("-[0-9a-f]{10}");
  }

  private SourceLocation metadataLocation(GeneratedValue value) {
    String pool = poolNameOf(value.name(), "");
    boolean isNamedAfterPool = !pool.isEmpty() && !pool.equals(file.name());
    if (value.pointer().startsWith("/metadata/name") && !value.pointer().contains("space")) {
      return isNamedAfterPool ? poolFieldLocation(pool) : nearestKeyLocation("metadata", "name");
    }
    return nearestKeyLocation(JsonPointer.tokens(value.pointer()).toArray(String[]::new));
  }

  /** Returns the pool that a generated object is named after, or an empty string. */
  private String poolNameOf(String name, String suffix) {
    for (String pool : file.spec().value(KafkaSpec.NODE_POOLS).keySet()) {
      if (name.equals(Pool.objectName(file.name(), pool) + suffix)) {
        return pool;
      }
    }
    return "";
  }

  private SourceLocation poolFieldLocation(String pool, GeneratedValue value) {
    List<String> steps = JsonPointer.tokens(value.pointer());
    String field = String.join("/", steps.subList(Math.min(1, steps.size()), steps.size()));
    if (field.startsWith("replicas")) {
      return poolFieldLocation(pool, "replicas");
    }
    if (field.startsWith("volumeClaimTemplates")) {
      boolean isClass = field.contains("/storageClassName") || field.contains("/accessModes");
      return poolFieldLocation(
          pool, "storage", field.contains("/resources") ? "size" : isClass ? "class" : "");
    }
    if (field.equals("template/metadata/annotations/kafka-k3s/restart")) {
      return file.tree().at("spec", "nodePools", pool, "restart") != null
          ? poolFieldLocation(pool, "restart")
          : nearestKeyLocation("spec", "restart");
    }
    if (field.startsWith("template/metadata/")) {
      boolean isLabel = field.startsWith("template/metadata/labels");
      String key = steps.get(steps.size() - 1);
      return poolFieldLocation(pool, isLabel ? "podLabels" : "podAnnotations", key);
    }
    return field.startsWith("template/spec/")
        ? podFieldLocation(pool, field.substring("template/spec/".length()), value)
        : poolFieldLocation(pool);
  }

  private SourceLocation podFieldLocation(String pool, String field, GeneratedValue value) {
    if (field.endsWith("/image")) {
      return imageLocation();
    }
    if (field.endsWith("/imagePullPolicy")) {
      return nearestKeyLocation("spec", "image", "pullPolicy");
    }
    if (field.startsWith("imagePullSecrets")) {
      return nearestKeyLocation("spec", "image", "pullSecrets");
    }
    if (field.startsWith("affinity/nodeAffinity")) {
      return poolFieldLocation(pool, "zone");
    }
    if (field.startsWith("affinity")) {
      return poolFieldLocation(pool, "spread");
    }
    if (field.startsWith(CONTAINERS_PREFIX)) {
      return containerFieldLocation(
          pool, field.substring(field.indexOf('/', CONTAINERS_PREFIX.length()) + 1), value);
    }
    if (field.startsWith("securityContext")) {
      return poolFieldLocation(pool, "runAsUser");
    }
    return field.equals(PoolSpec.TERMINATION_GRACE_PERIOD.name())
        ? poolFieldLocation(pool, field)
        : poolFieldLocation(pool);
  }

  private SourceLocation containerFieldLocation(String pool, String field, GeneratedValue value) {
    if (field.startsWith("ports")) {
      return nearestKeyLocation("spec", "listeners");
    }
    if (field.startsWith("command")) {
      String text = value.text();
      return text.startsWith("KAFKA_LOG4J")
          ? nearestKeyLocation("spec", "logging")
          : poolFieldLocation(pool, text.startsWith("KAFKA_OPTS=") ? "jvmOptions" : "heap");
    }
    return field.startsWith("resources")
        ? poolFieldLocation(pool, field.split("/"))
        : poolFieldLocation(pool);
  }

  private SourceLocation configMapValueLocation(
      String pool, String property, GeneratedValue value) {
    if (pool.isEmpty()) {
      return nearestKeyLocation("spec");
    }
    if (!value.pointer().endsWith(".properties") || value.pointer().contains("log4j")) {
      return value.pointer().contains("log4j")
          ? nearestKeyLocation("spec", "logging")
          : poolFieldLocation(pool);
    }
    String text = value.text();
    int end = text.indexOf('=');
    String option =
        property.matches(PROPERTY_NAME_REGEX) ? property : end < 0 ? text : text.substring(0, end);
    return propertyLocation(pool, option.strip());
  }

  private SourceLocation propertyLocation(String pool, String name) {
    if (file.tree().at("spec", "nodePools", pool, "config", name) != null) {
      return poolFieldLocation(pool, "config", name);
    }
    if (file.tree().at("spec", "config", name) != null) {
      return nearestKeyLocation("spec", "config", name);
    }
    if (FIELDS_BY_OPTION.containsKey(name)) {
      return fieldLocation(pool, FIELDS_BY_OPTION.get(name));
    }
    if (name.contains("ssl.") || name.startsWith("config.providers")) {
      return nearestKeyLocation("spec", "tls");
    }
    if (name.contains("oauthbearer")) {
      return nearestKeyLocation("spec", "oauth");
    }
    if (name.contains("sasl.") || name.equals("super.users") || name.startsWith("authorizer.")) {
      return nearestKeyLocation("spec", "authentication");
    }
    if (name.startsWith("controller.quorum.")) {
      return poolFieldLocation(
          file.spec().firstPoolWithRole(Role.CONTROLLER).orElse(pool), "replicas");
    }
    // Point to the broker pool's replicas field, because the default replication settings are
    // derived from the broker count.
    return name.endsWith("replication.factor")
            || name.endsWith("min.insync.replicas")
            || name.endsWith("min.isr")
        ? poolFieldLocation(file.spec().firstPoolWithRole(Role.BROKER).orElse(pool), "replicas")
        : nearestKeyLocation("spec", "config");
  }

  /**
   * Returns the source location of a field, which is either a cluster-level field or a field of the
   * given pool.
   */
  private SourceLocation fieldLocation(String pool, String name) {
    return switch (name) {
      case "listeners", "podDisruptionBudget", "metrics" -> nearestKeyLocation("spec", name);
      default -> poolFieldLocation(pool, name);
    };
  }

  private SourceLocation poolFieldLocation(String pool, String... fields) {
    List<String> path = new ArrayList<>(List.of("spec", "nodePools"));
    if (!pool.isEmpty()) {
      path.add(pool);
      path.addAll(Arrays.asList(fields));
    }
    return nearestKeyLocation(path.toArray(String[]::new));
  }

  /** Returns the source location of the last key in the path that is present in kafka.yaml. */
  private SourceLocation nearestKeyLocation(String... path) {
    return file.tree().at(path[0]) == null
        ? file.metadata().get(Metadata.NAME).location()
        : file.tree().keyLocationOf(path);
  }
}
