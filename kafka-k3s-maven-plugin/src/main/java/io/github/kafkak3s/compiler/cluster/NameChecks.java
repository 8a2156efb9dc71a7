package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;

import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.ListenerSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Place;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reports names in kafka.yaml that would result in Kubernetes object names that are too long or
 * already in use. Names are never truncated.
 *
 * @param isDynamic whether the cluster has been scaled up and therefore has a provisioner
 */
record NameChecks(boolean isDynamic, Findings findings) {
  private static final Set<String> RESERVED_POOLS =
      Set.of("topics", "bootstrap", "config", "namespace");

  /**
   * Pool names that are reserved for the provisioner's objects. A cluster has a provisioner if it
   * declares topics or users, or has been scaled up.
   */
  private static final Pattern RESERVED_WITH_TOPICS =
      Pattern.compile("provision(-program|-[0-9]+)?");

  // Patterns of the label and annotation keys that users cannot set.
  private static final String PLUGIN_KEYS = "kafka-k3s/.*";
  private static final String OWN_LABEL =
      PLUGIN_KEYS + "|app\\.kubernetes\\.io/(name|instance|managed-by)";
  private static final String SET_BY_KUBERNETES =
      "controller-revision-hash|statefulset\\.kubernetes\\.io/.*|apps\\.kubernetes\\.io/pod-index";
  private static final String PROTECTION =
      "argocd\\.argoproj\\.io/sync-options|kustomize\\.toolkit\\.fluxcd\\.io/(prune|substitute)";

  private static final int LABEL = 63;
  private static final int DNS_NAME = 253;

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
          name.place(),
          ("the name \"%s\" starts with a digit; the name of a Service starts with a"
                  + " letter (RFC 1035)")
              .formatted(name.value()),
          "start it with a letter");
    }
    checkLength(name.value() + "-bootstrap", "the Service", LABEL, name.place());
    if (isProvisioned(file.spec())) {
      // The Job name must fit the length limit for labels, because it becomes a label value on the
      // Job's pod.
      checkLength(name.value() + "-provision-0123456789", "the Job", LABEL, name.place());
    }
    file.spec()
        .value(KafkaSpec.USERS)
        .forEach((user, written) -> checkLength(
            User.secretName(name.value(), user), "a Secret", DNS_NAME, written.place()));
    for (Map.Entry<String, Located<PoolSpec>> pool :
        file.spec().value(KafkaSpec.NODE_POOLS).entrySet()) {
      checkPool(file, pool.getKey(), pool.getValue());
    }
    rejectReservedKeys(
        file.metadata().value(Metadata.LABELS), OWN_LABEL, "the compiler's own label");
    rejectReservedKeys(
        file.metadata().value(Metadata.ANNOTATIONS),
        PLUGIN_KEYS + "|" + PROTECTION,
        "an annotation that protects objects from being pruned or rewritten");
  }

  /** Returns whether a pool name would collide with one of the provisioner's objects. */
  static boolean collidesWithProvisioner(String pool) {
    return RESERVED_WITH_TOPICS.matcher(pool).matches();
  }

  private static boolean isProvisioned(KafkaSpec spec) {
    return !spec.value(KafkaSpec.TOPICS).isEmpty()
        || !spec.value(KafkaSpec.USERS).isEmpty()
        || MetricsResolver.hasUser(spec);
  }

  private void checkPool(KafkaFile file, String poolName, Located<PoolSpec> pool) {
    if (RESERVED_POOLS.contains(poolName)
        || collidesWithProvisioner(poolName)
            && (isDynamic
                || isProvisioned(file.spec())
                || !file.spec().value(KafkaSpec.DRAIN).isEmpty())) {
      findings.add(
          INVALID_NAME,
          pool.place(),
          ("the pool name \"%s\" is reserved: other objects already have the name "
                  + "that it would result in")
              .formatted(poolName),
          "choose another name");
    }
    String object = Pool.objectName(file.name(), poolName);
    checkLength(object, "the StatefulSet", LABEL - REVISION_HASH_LENGTH, pool.place());
    String lastPod = object + "-" + (pool.value().value(PoolSpec.REPLICAS) - 1);
    checkLength(PoolResolver.hostNameOf(file, lastPod), "the host", DNS_NAME, pool.place());
    file.spec().value(KafkaSpec.LISTENERS).forEach((listener, written) -> {
      if (written.value().find(ListenerSpec.EXPOSE).isPresent()) {
        checkLength(lastPod + "-" + Listener.portName(listener), "a Service", LABEL, pool.place());
      }
    });
    rejectReservedKeys(
        pool.value().value(PoolSpec.POD_LABELS),
        OWN_LABEL + "|" + SET_BY_KUBERNETES,
        "a label that the compiler or Kubernetes sets");
    rejectReservedKeys(
        pool.value().value(PoolSpec.POD_ANNOTATIONS), PLUGIN_KEYS, "the compiler's own annotation");
  }

  private void checkLength(String derived, String what, int maxLength, Place place) {
    if (derived.length() > maxLength) {
      findings.add(
          INVALID_NAME,
          place,
          "%s would be named \"%s\", %s characters; %s are allowed"
              .formatted(what, derived, derived.length(), maxLength),
          "choose a shorter name; names are never truncated");
    }
  }

  /** Reports the labels or annotations whose key matches a pattern. */
  private void rejectReservedKeys(
      Map<String, Located<String>> entries, String keys, String because) {
    for (Map.Entry<String, Located<String>> entry : entries.entrySet()) {
      if (entry.getKey().matches(keys)) {
        findings.add(
            INVALID_NAME,
            entry.getValue().place(),
            "\"%s\" is %s".formatted(entry.getKey(), because),
            "remove it");
      }
    }
  }
}
