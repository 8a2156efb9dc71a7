package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.RebalanceSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.ArrayList;
import java.util.List;

/** Validates {@code drain} and {@code rebalance}. */
record DrainChecks(Cluster cluster, Findings findings, List<String> notes) {
  private static final Quantity MIN_THROTTLE = Quantity.of("1Ki");
  private static final Quantity MAX_THROTTLE = Quantity.of("1Ti");

  void check() {
    cluster
        .spec()
        .optionalValue(KafkaSpec.REBALANCE)
        .flatMap(rebalance -> rebalance.find(RebalanceSpec.THROTTLE))
        .ifPresent(this::checkThrottle);
    List<Located<String>> drain = cluster.spec().value(KafkaSpec.DRAIN);
    if (drain.isEmpty()) {
      return;
    }
    List<String> brokers = cluster.brokers().stream().map(ClusterNode::podName).toList();
    drain.stream()
        .filter(pod -> !brokers.contains(pod.value()))
        .forEach(pod -> rejectNonBrokerPod(pod, brokers));
    List<String> staying = new ArrayList<>(brokers);
    staying.removeAll(Located.withoutLocations(drain));
    if (staying.isEmpty()) {
      findings.add(
          WRONG_TYPE,
          cluster.spec().get(KafkaSpec.DRAIN).location(),
          "spec.drain lists every broker, so no broker is left to take over their partition replicas",
          "add another pool of brokers, or remove a pod from spec.drain");
    } else if (staying.size() < highestReplicationFactor()) {
      notes.add(("spec.drain leaves only %s of %s brokers, but some topics have %s replicas. Those "
              + "topics cannot move off the drained brokers, so you will not be able to remove these "
              + "brokers")
          .formatted(staying.size(), brokers.size(), highestReplicationFactor()));
    }
  }

  private void checkThrottle(Located<Quantity> throttle) {
    if (throttle.value().compareTo(MIN_THROTTLE) < 0
        || throttle.value().compareTo(MAX_THROTTLE) > 0) {
      findings.add(
          WRONG_TYPE,
          throttle.location(),
          "spec.rebalance.throttle is %s bytes per second, but must be between 1Ki and 1Ti"
              .formatted(throttle.value().toCanonicalForm()),
          "write a size with its unit, such as 20Mi");
    }
  }

  private void rejectNonBrokerPod(Located<String> pod, List<String> brokers) {
    boolean isController =
        cluster.controllers().stream().anyMatch(node -> node.podName().equals(pod.value()));
    boolean wasBroker = cluster.previous().placement().brokers().containsKey(pod.value());
    String help = wasBroker
        ? "keep the broker in spec.nodePools until spec.drain has moved all its replicas away. "
            + "Then remove it from both fields in a later commit"
        : NearestName.didYouMeanHint(pod.value(), brokers);
    findings.add(
        WRONG_TYPE,
        pod.location(),
        "spec.drain lists \"%s\", which is not a %s of this cluster"
            .formatted(pod.value(), isController ? "broker" : "pod"),
        isController
            ? "remove the pod from spec.drain, because a dedicated controller has no replicas to move"
            : help);
  }

  private int highestReplicationFactor() {
    int byDefault = Integer.parseInt(
        cluster.brokers().get(0).options().get(Replication.DEFAULT_FACTOR).strip());
    return cluster.topics().stream()
        .flatMap(topic -> topic.replicationFactor().stream())
        .reduce(byDefault, Math::max);
  }
}
