package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.kafka.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Renders the scheduling constraints that select the Kubernetes nodes for a pod. */
public final class SchedulingRenderer {
  static final String TOLERATIONS = "tolerations";
  private static final String NO_EXECUTE = "NoExecute";

  private SchedulingRenderer() {}

  /** Copies the {@link PodSpecFields} from kafka.yaml to a pod. */
  static void applyPodFields(Map<String, Located<Object>> fields, PodSpec pod) {
    Located.withoutLocations(fields).forEach(pod::setAdditionalProperty);
    pod.setAdditionalProperty(TOLERATIONS, declaredTolerations(fields));
  }

  /** Returns the pool's zone affinity and pod anti-affinity, or null if it has neither. */
  static Affinity renderAffinity(Cluster cluster, Pool pool) {
    return renderAffinity(cluster, pool, rolesToSpread(cluster, pool));
  }

  /** Returns the affinity with an anti-affinity term for each of the given roles. */
  public static Affinity renderAffinity(Cluster cluster, Pool pool, List<Role> roles) {
    Optional<String> written = pool.spec().optionalValue(PoolSpec.ZONE);
    NodeAffinity zone = written.isPresent() ? zoneNodeAffinity(written.get()) : null;
    PodAntiAffinity apart = antiAffinity(cluster, pool, roles);
    if (zone == null && apart == null) {
      return null;
    }
    Affinity affinity = new Affinity();
    affinity.setNodeAffinity(zone);
    affinity.setPodAntiAffinity(apart);
    return affinity;
  }

  /**
   * Returns the generated tolerations followed by the pool's tolerations. A pod with a node-local
   * volume cannot run elsewhere, so it tolerates an unreachable or not-ready Kubernetes node
   * indefinitely, unless the pool has its own toleration for that taint.
   */
  static List<Object> tolerationsOf(Pool pool) {
    List<?> own = declaredTolerations(pool.spec().podFields());
    List<Object> tolerations = new ArrayList<>();
    if (pool.storage().isNodeLocal()) {
      for (String taint :
          List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")) {
        if (!tolerates(own, taint)) {
          tolerations.add(Map.of("key", taint, "operator", "Exists", "effect", NO_EXECUTE));
        }
      }
    }
    tolerations.addAll(own);
    return tolerations;
  }

  private static List<?> declaredTolerations(Map<String, Located<Object>> fields) {
    return Located.withoutLocations(fields).get(TOLERATIONS) instanceof List<?> own
        ? own.stream().distinct().toList()
        : List.of();
  }

  private static NodeAffinity zoneNodeAffinity(String zone) {
    NodeSelectorRequirement requirement =
        new NodeSelectorRequirement("topology.kubernetes.io/zone", "In", List.of(zone));
    NodeSelectorTerm term = new NodeSelectorTerm();
    term.setMatchExpressions(List.of(requirement));
    NodeAffinity affinity = new NodeAffinity();
    affinity.setRequiredDuringSchedulingIgnoredDuringExecution(new NodeSelector(List.of(term)));
    return affinity;
  }

  private static PodAntiAffinity antiAffinity(Cluster cluster, Pool pool, List<Role> roles) {
    PoolSpec.Spread spread = pool.spec().value(PoolSpec.SPREAD);
    if (spread == PoolSpec.Spread.NONE) {
      return null;
    }
    List<PodAffinityTerm> terms = new ArrayList<>();
    for (Role role : roles) {
      terms.add(antiAffinityTerm(cluster, role));
    }
    PodAntiAffinity affinity = new PodAntiAffinity();
    if (spread == PoolSpec.Spread.REQUIRED) {
      // The scheduler also enforces a running pod's terms against new pods, so exempt the pools
      // that
      // allow sharing. The exemption is unconditional, so that adding such a pool restarts no pod.
      LabelSelectorRequirement exemption =
          new LabelSelectorRequirement(Labels.SPREAD_LABEL, "DoesNotExist", List.of());
      terms.forEach(term -> term.getLabelSelector().setMatchExpressions(List.of(exemption)));
      affinity.setRequiredDuringSchedulingIgnoredDuringExecution(terms);
    } else {
      affinity.setPreferredDuringSchedulingIgnoredDuringExecution(
          terms.stream().map(term -> new WeightedPodAffinityTerm(term, 100)).toList());
    }
    return affinity;
  }

  /**
   * Returns the roles that need an anti-affinity term. If every controller is also a broker, the
   * term for the broker role covers both roles. Adding a pool does not change the result, because a
   * static quorum cannot get new controllers.
   */
  private static List<Role> rolesToSpread(Cluster cluster, Pool pool) {
    List<Role> roles = new ArrayList<>(new TreeSet<>(pool.roles()));

    for (Pool any : cluster.pools()) {
      if (!any.has(Role.BROKER)) {
        return roles;
      }
    }
    return roles.subList(0, 1);
  }

  private static PodAffinityTerm antiAffinityTerm(Cluster cluster, Role role) {
    PodAffinityTerm term = new PodAffinityTerm();
    term.setTopologyKey("kubernetes.io/hostname");
    term.setLabelSelector(
        Labels.toLabelSelector(Labels.kafkaNodeMatchLabels(cluster, Optional.of(role))));
    return term;
  }

  private static boolean tolerates(List<?> tolerations, String taint) {
    return tolerations.stream()
        .map(each -> (Map<?, ?>) each)
        .anyMatch(own -> taint.equals(own.get("key"))
            && (own.get("effect") == null || NO_EXECUTE.equals(own.get("effect"))));
  }
}
