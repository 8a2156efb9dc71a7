package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The annotations that list a cluster's pods. The admission policy sees only the old and the new
 * version of one object, so every object that it checks carries these lists.
 *
 * @param annotations the annotations of one object
 */
public record MembershipAnnotations(Map<String, String> annotations) {
  public static final String PODS = "kafka-k3s/pods";
  private static final String BROKERS = "kafka-k3s/brokers";
  private static final String CONTROLLERS = "kafka-k3s/controllers";
  public static final String DRAINING = "kafka-k3s/draining";
  static final Set<String> ALL_KEYS = Set.of(PODS, BROKERS, CONTROLLERS, DRAINING);

  /** Adds the annotations with the given keys. */
  static void addTo(Map<String, Object> object, Cluster cluster, Set<String> keys) {
    Map<String, List<String>> lists = new LinkedHashMap<>();
    lists.put(PODS, podNames(cluster.nodes()));
    lists.put(BROKERS, podNames(cluster.brokers()));
    List<String> drain = Located.withoutLocations(cluster.spec().value(KafkaSpec.DRAIN));
    // A stopped cluster moves no replicas. The controllers matter only during a drain, because a
    // drained broker may leave without being accepted, unless it is also a voter.
    if (!drain.isEmpty() && !cluster.spec().value(KafkaSpec.STOPPED)) {
      lists.put(CONTROLLERS, podNames(cluster.controllers()));
      lists.put(DRAINING, drain);
    }
    lists.keySet().retainAll(keys);
    lists.forEach((key, pods) -> Annotations.addIfAbsent(object, key, String.join(" ", pods)));
  }

  private static List<String> podNames(List<ClusterNode> nodes) {
    return nodes.stream().map(ClusterNode::podName).toList();
  }

  /** Returns all Kafka pods; empty if the object was generated without the admission policy. */
  List<String> pods() {
    return read(PODS);
  }

  /** Returns the brokers that are being drained; empty for older versions of the policy. */
  public List<String> draining() {
    return read(DRAINING);
  }

  /** Returns the brokers that an update removes although they are not being drained. */
  List<String> undrainedBrokersRemovedBy(MembershipAnnotations next) {
    List<String> kept = next.annotations.containsKey(BROKERS) ? next.read(BROKERS) : next.pods();
    return read(BROKERS).stream()
        .filter(pod -> !kept.contains(pod) && !draining().contains(pod))
        .toList();
  }

  /** Returns the pods that an update removes, except draining brokers that are not voters. */
  List<String> protectedPodsRemovedBy(MembershipAnnotations next) {
    return pods().stream()
        .filter(pod -> !next.pods().contains(pod))
        .filter(pod -> !draining().contains(pod) || read(CONTROLLERS).contains(pod))
        .toList();
  }

  private List<String> read(String key) {
    return Stream.of(annotations.getOrDefault(key, "").split(" "))
        .filter(pod -> !pod.isEmpty())
        .toList();
  }
}
