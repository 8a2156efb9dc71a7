package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;

import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.ListenerSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reports names in kafka.yaml that would result in Kubernetes object names that are too long or
 * already in use. Names are never truncated.
 *
 * @param isScaledUp whether the cluster has been scaled up and therefore has a provisioner
 */
record NameChecks(boolean isScaledUp, Findings findings) {
  private static final Set<String> RESERVED_POOLS =
      Set.of("topics", "bootstrap", "config", "namespace");

  /**
   * Pool names that are reserved for the provisioner's objects. A cluster has a provisioner if it
   * declares topics or users, or has been scaled up.
   */
  private static final Pattern POOL_NAMES_RESERVED_FOR_PROVISIONER =
      Pattern.compile("provision(-program|-[0-9]+)?");

  // Patterns of the label and annotation keys that users cannot set.
  private static final String PLUGIN_KEYS = "kafka-k3s/.*";
  private static final String GENERATED_LABELS =
      PLUGIN_KEYS + "|app\\.kubernetes\\.io/(name|instance|managed-by)";
  private static final String LABELS_SET_BY_KUBERNETES =
      "controller-revision-hash|statefulset\\.kubernetes\\.io/.*|apps\\.kubernetes\\.io/pod-index";
  private static final String GITOPS_PROTECTION_ANNOTATIONS =
      "argocd\\.argoproj\\.io/sync-options|kustomize\\.toolkit\\.fluxcd\\.io/(prune|substitute)";

  private static final int MAX_LABEL_LENGTH = 63;
  private static final int MAX_DNS_NAME_LENGTH = 253;

  /**
   * The length of the suffix in a pod's {@code controller-revision-hash} label. The label consists
   * of the StatefulSet's name, a hyphen and a hash of up to ten characters.
   */
  private static final int REVISION_HASH_LENGTH = 11;

  void check(KafkaFile file) {
    Located<String> name = file.metadata().get(Metadata.NAME);
    if (Character.isDigit(name.value().charAt(0))) {
      findings.add(
          INVALID_NAME,
          name.location(),
          ("the name \"%s\" starts with a digit, but Service names must start with a letter")
              .formatted(name.value()),
          "choose a metadata.name that starts with a letter");
    }
    checkLength(name.value() + "-bootstrap", "the Service", MAX_LABEL_LENGTH, name.location());
    if (hasTopicsOrUsers(file.spec())) {
      // The Job name must fit the length limit for labels, because it becomes a label value on the
      // Job's pod.
      checkLength(
          name.value() + "-provision-0123456789", "the Job", MAX_LABEL_LENGTH, name.location());
    }
    file.spec()
        .value(KafkaSpec.USERS)
        .forEach((user, written) -> checkLength(
            User.secretName(name.value(), user),
            "a Secret",
            MAX_DNS_NAME_LENGTH,
            written.location()));
    for (Map.Entry<String, Located<PoolSpec>> pool :
        file.spec().value(KafkaSpec.NODE_POOLS).entrySet()) {
      checkPool(file, pool.getKey(), pool.getValue());
    }
    rejectReservedKeys(
        file.metadata().value(Metadata.LABELS),
        GENERATED_LABELS,
        "a label that the plugin sets itself");
    rejectReservedKeys(
        file.metadata().value(Metadata.ANNOTATIONS),
        PLUGIN_KEYS + "|" + GITOPS_PROTECTION_ANNOTATIONS,
        "an annotation that the plugin sets itself, to protect objects from being pruned or rewritten");
  }

  /** Returns whether a pool name would collide with one of the provisioner's objects. */
  static boolean collidesWithProvisioner(String pool) {
    return POOL_NAMES_RESERVED_FOR_PROVISIONER.matcher(pool).matches();
  }

  private static boolean hasTopicsOrUsers(KafkaSpec spec) {
    return !spec.value(KafkaSpec.TOPICS).isEmpty()
        || !spec.value(KafkaSpec.USERS).isEmpty()
        || !spec.value(KafkaSpec.GROUPS).isEmpty()
        || !spec.value(KafkaSpec.DEFAULT_QUOTAS).isEmpty()
        || spec.value(KafkaSpec.PROVISIONER).revokesUndeclaredUsers()
        || MetricsResolver.needsExporterUser(spec);
  }

  private void checkPool(KafkaFile file, String poolName, Located<PoolSpec> pool) {
    if (RESERVED_POOLS.contains(poolName)
        || collidesWithProvisioner(poolName)
            && (isScaledUp
                || hasTopicsOrUsers(file.spec())
                || !file.spec().value(KafkaSpec.DRAIN).isEmpty())) {
      findings.add(
          INVALID_NAME,
          pool.location(),
          ("the pool name \"%s\" is reserved, because the pool's objects would have the same names as other generated objects")
              .formatted(poolName),
          "rename the node pool");
    }
    String object = Pool.objectName(file.name(), poolName);
    checkLength(
        object, "the StatefulSet", MAX_LABEL_LENGTH - REVISION_HASH_LENGTH, pool.location());
    String lastPod = object + "-" + (pool.value().value(PoolSpec.REPLICAS) - 1);
    checkLength(
        PoolResolver.hostNameOf(file, lastPod),
        "the DNS record of a Kafka pod",
        MAX_DNS_NAME_LENGTH,
        pool.location());
    file.spec().value(KafkaSpec.LISTENERS).forEach((listener, written) -> {
      if (written.value().find(ListenerSpec.EXPOSE).isPresent()) {
        checkLength(
            lastPod + "-" + Listener.portName(listener),
            "a Service",
            MAX_LABEL_LENGTH,
            pool.location());
      }
    });
    rejectReservedKeys(
        pool.value().value(PoolSpec.POD_LABELS),
        GENERATED_LABELS + "|" + LABELS_SET_BY_KUBERNETES,
        "a label that the plugin or Kubernetes sets itself");
    rejectReservedKeys(
        pool.value().value(PoolSpec.POD_ANNOTATIONS),
        PLUGIN_KEYS,
        "an annotation that the plugin sets itself");
  }

  private void checkLength(
      String objectName, String description, int maxLength, SourceLocation location) {
    if (objectName.length() > maxLength) {
      findings.add(
          INVALID_NAME,
          location,
          "%s would be named \"%s\", which has %s characters, but the limit is %s"
              .formatted(description, objectName, objectName.length(), maxLength),
          "shorten the names in kafka.yaml that this name is built from, such as metadata.name");
    }
  }

  /** Reports the labels or annotations whose key matches a pattern. */
  private void rejectReservedKeys(
      Map<String, Located<String>> entries, String keys, String reason) {
    for (Map.Entry<String, Located<String>> entry : entries.entrySet()) {
      if (entry.getKey().matches(keys)) {
        findings.add(
            INVALID_NAME,
            entry.getValue().location(),
            "\"%s\" cannot be set, because it is %s".formatted(entry.getKey(), reason),
            "remove this key");
      }
    }
  }
}
