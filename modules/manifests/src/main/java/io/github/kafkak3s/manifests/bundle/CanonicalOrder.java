package io.github.kafkak3s.manifests.bundle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sorts the keys of a Kubernetes object into a readable order: first the kind and name, then the
 * keys that define behaviour, then the details. The same order is used for all kinds. Keys that are
 * not in the list come last, alphabetically. Maps with user-defined keys keep their original order.
 */
public final class CanonicalOrder {
  private static final String READING_ORDER =
      // Keys that every Kubernetes object has.
      "apiVersion kind metadata"
          // Keys of Prometheus alerts (name and firing condition), followed by metadata keys.
          + " alert expr for name generateName namespace labels annotations finalizers"
          + " ownerReferences"
          // Keys of selectors, tolerations and patches.
          + " key operator op value values effect tolerationSeconds"
          // Keys of containers.
          + " image imagePullPolicy command args workingDir envFrom env valueFrom fieldPath"
          // Keys of Services and their ports.
          + " type rollingUpdate partition immutable clusterIP clusterIPs ipFamilyPolicy"
          + " ipFamilies externalTrafficPolicy internalTrafficPolicy publishNotReadyAddresses"
          // Keys of StatefulSets, Jobs and CronJobs.
          + " serviceName replicas podManagementPolicy updateStrategy minReadySeconds"
          + " revisionHistoryLimit persistentVolumeClaimRetentionPolicy whenDeleted whenScaled"
          + " schedule timeZone concurrencyPolicy parallelism completions activeDeadlineSeconds"
          + " backoffLimit ttlSecondsAfterFinished"
          // Keys of PodDisruptionBudgets, followed by selector, NetworkPolicy and port keys.
          + " minAvailable maxUnavailable unhealthyPodEvictionPolicy topologyKey weight"
          + " labelSelector namespaceSelector selector podSelector matchLabels matchExpressions"
          + " policyTypes ingress egress from to ports containerPort hostPort port endPort"
          + " targetPort nodePort protocol template jobTemplate"
          // Keys of PVCs and volumes.
          + " accessModes storageClassName volumeMode volumeName resources requests limits"
          // Keys of probes.
          + " startupProbe readinessProbe livenessProbe lifecycle tcpSocket httpGet exec host path"
          + " scheme initialDelaySeconds periodSeconds timeoutSeconds successThreshold"
          + " failureThreshold"
          // Keys of pod specs.
          + " restartPolicy serviceAccountName automountServiceAccountToken imagePullSecrets"
          + " enableServiceLinks priorityClassName runtimeClassName terminationGracePeriodSeconds"
          + " securityContext allowPrivilegeEscalation privileged readOnlyRootFilesystem"
          + " runAsNonRoot runAsUser runAsGroup fsGroup fsGroupChangePolicy capabilities drop add"
          + " seccompProfile nodeSelector affinity nodeAffinity podAffinity podAntiAffinity"
          + " requiredDuringSchedulingIgnoredDuringExecution"
          + " preferredDuringSchedulingIgnoredDuringExecution tolerations"
          + " topologySpreadConstraints initContainers containers volumeMounts mountPath subPath"
          + " readOnly volumes configMap secret secretName persistentVolumeClaim claimName"
          + " emptyDir items mode defaultMode medium sizeLimit volumeClaimTemplates"
          // The keys that hold the body of an object come last.
          + " spec data stringData binaryData";

  private static final Map<String, Integer> RANKS = buildRanks();

  /**
   * Fields of built-in Kubernetes kinds that hold free-form maps, whose keys must not be reordered.
   */
  private static final Set<String> FREE_FORM_MAP_FIELDS = Set.of("""
      labels annotations matchLabels data stringData binaryData nodeSelector requests limits hard \
      capacity overhead parameters volumeAttributes \
      """.split(" "));

  private CanonicalOrder() {}

  /**
   * Returns a copy with the keys in reading order at every depth. Lists keep their order.
   *
   * @param object a tree of {@code Map}, {@code List} and scalar values
   */
  public static Map<String, Object> sortKeys(Map<String, ?> object) {
    List<String> keys = new ArrayList<>(object.keySet());
    keys.sort(CanonicalOrder::compareKeys);
    Map<String, Object> ordered = new LinkedHashMap<>();
    for (String key : keys) {
      Object value = object.get(key);
      ordered.put(key, isFreeFormMap(key, value) ? value : sortKeysRecursively(value));
    }
    return ordered;
  }

  private static int compareKeys(String key, String otherKey) {
    int order = Integer.compare(rank(key), rank(otherKey));
    return order == 0 ? key.compareTo(otherKey) : order;
  }

  private static int rank(String key) {
    return RANKS.getOrDefault(key, Integer.MAX_VALUE);
  }

  private static Object sortKeysRecursively(Object value) {
    if (value instanceof Map<?, ?> map) {
      @SuppressWarnings(
          "unchecked") // The cast is safe because map keys are always strings; the YAML writer
      // rejects any other type.
      Map<String, ?> object = (Map<String, ?>) map;
      return sortKeys(object);
    }
    if (value instanceof List<?> list) {
      List<Object> items = new ArrayList<>(list.size());
      for (Object item : list) {
        items.add(sortKeysRecursively(item));
      }
      return items;
    }
    return value;
  }

  /**
   * Returns whether a field holds a free-form map. This includes a Service's selector, but not a
   * selector with matchLabels or matchExpressions.
   */
  private static boolean isFreeFormMap(String key, Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      return false;
    }
    return FREE_FORM_MAP_FIELDS.contains(key)
        || key.equals("selector")
            && !map.containsKey("matchLabels")
            && !map.containsKey("matchExpressions");
  }

  private static Map<String, Integer> buildRanks() {
    Map<String, Integer> ranks = new HashMap<>();
    for (String key : READING_ORDER.split(" ")) {
      if (ranks.put(key, ranks.size()) != null) {
        throw new IllegalStateException(key + " is ranked twice");
      }
    }
    return ranks;
  }
}
