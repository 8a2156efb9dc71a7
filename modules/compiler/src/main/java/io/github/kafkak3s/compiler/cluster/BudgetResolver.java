package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.CompilerRules.EVEN_VOTERS;
import static io.github.kafkak3s.core.diagnostics.CompilerRules.INTERNAL_TOPIC_MIN_ISR;
import static io.github.kafkak3s.core.diagnostics.CompilerRules.MIN_ISR_ABOVE_FACTOR;
import static io.github.kafkak3s.core.diagnostics.CompilerRules.NO_SPARE_REPLICA_FOR_WRITES;

import io.github.kafkak3s.compiler.cluster.Replication.Setting;
import io.github.kafkak3s.compiler.spec.DisruptionBudgetSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicReplication;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the PodDisruptionBudgets. The budgets never overlap, because a pod that is covered by
 * two budgets cannot be evicted (see "Specifying a Disruption Budget for your Application" in the
 * Kubernetes documentation).
 */
record BudgetResolver(KafkaSpec spec, List<Pool> pools, Findings findings, List<String> notes) {
  List<ResolvedDisruptionBudget> resolve(String cluster) {
    if (spec.value(KafkaSpec.BUDGET).kind() == DisruptionBudgetSpec.Kind.NONE) {
      return List.of();
    }
    int pods = Pool.nodesOf(pools).size();
    int voters = Pool.nodesOf(pools, Role.CONTROLLER).size();
    int brokers = Pool.nodesOf(pools, Role.BROKER).size();
    int quorum = toleratedVoterFailures(voters);
    boolean isCombined = voters + brokers > pods;
    if (isCombined) {
      return resolveBudgetForPods(
          cluster, Optional.empty(), pods, Math.min(quorum, toleratedBrokerFailures()), voters);
    }
    List<ResolvedDisruptionBudget> budgets = new ArrayList<>();
    budgets.addAll(resolveBudgetForPods(
        cluster + "-brokers", Optional.of(Role.BROKER), brokers, toleratedBrokerFailures(), 0));
    budgets.addAll(resolveBudgetForPods(
        cluster + "-controllers", Optional.of(Role.CONTROLLER), voters, quorum, voters));
    return List.copyOf(budgets);
  }

  /**
   * Returns the budget for a group of pods. If no pod may be evicted, adds a note or a finding and
   * returns no budget.
   */
  private List<ResolvedDisruptionBudget> resolveBudgetForPods(
      String name, Optional<Role> role, int pods, int maxUnavailable, int voters) {
    DisruptionBudgetSpec written = spec.value(KafkaSpec.BUDGET);
    if (written.kind() == DisruptionBudgetSpec.Kind.NUMBER) {
      return List.of(new ResolvedDisruptionBudget(name, role, written.number().orElseThrow()));
    } else if (maxUnavailable > 0) {
      return List.of(new ResolvedDisruptionBudget(name, role, maxUnavailable));
    } else if (pods == 1) {
      notes.add(("no PodDisruptionBudget is generated for %s, because there is only one pod, and"
              + " a budget would block every \"kubectl drain\" of its node")
          .formatted(name));
    } else if (voters > 0 && toleratedVoterFailures(voters) == 0) {
      findings.add(
          EVEN_VOTERS,
          spec.get(KafkaSpec.NODE_POOLS).location(),
          ("a quorum of %s %s cannot tolerate any failure, so draining a Kubernetes node that "
                  + "runs a controller takes the quorum down")
              .formatted(voters, voters == 1 ? "controller" : "controllers"),
          voters == 1
              ? "set \"podDisruptionBudget: 1\" to accept that outage, or run 3 controllers"
              : "run an odd number of controllers, such as 3 or 1");
    } else {
      reportNoToleratedFailure();
    }
    return List.of();
  }

  private void reportNoToleratedFailure() {
    Setting tightest = leastFaultTolerantReplication().orElseThrow();
    SourceLocation location = locationOf(tightest.minIsrOption())
        .or(() -> locationOf(tightest.factorOption()))
        .orElse(spec.get(KafkaSpec.NODE_POOLS).location());
    Rule ofDefaults =
        tightest.replicas().isMinIsrCapped() ? MIN_ISR_ABOVE_FACTOR : NO_SPARE_REPLICA_FOR_WRITES;
    Rule rule = tightest.internal() ? INTERNAL_TOPIC_MIN_ISR : ofDefaults;
    ReplicationRemedy remedy = pools.stream()
        .map(Pool::replication)
        .filter(each -> each.settings().contains(tightest))
        .findFirst()
        .orElseThrow()
        .remedy(Pool.nodesOf(pools, Role.BROKER).size())
        .limitedTo(List.of(tightest.factorOption()));
    String topic = tightest.internal() ? tightest.topics() : TopicReplication.DEFAULT_TOPIC;
    Finding finding = new Finding(
            rule, location, tightest.replicas().describeNoSpareReplica(topic), remedy.help())
        .withConsequence(TopicReplication.NO_SPARE_REPLICA_CONSEQUENCE);
    findings.add(finding.withFix(remedy.fix(tightest.minIsrOption())));
  }

  /**
   * Returns the location of a Kafka property in kafka.yaml, checking the pools before
   * {@code spec.config}.
   */
  private Optional<SourceLocation> locationOf(String option) {
    return Stream.concat(
            pools.stream().map(pool -> pool.spec().value(PoolSpec.CONFIG)),
            Stream.of(spec.value(KafkaSpec.CONFIG)))
        .filter(config -> config.containsKey(option))
        .map(config -> config.get(option).location())
        .findFirst();
  }

  private int toleratedBrokerFailures() {
    Optional<Setting> tightest = leastFaultTolerantReplication();
    return tightest.isPresent() ? (int) tightest.get().replicas().spareReplicas() : 1;
  }

  /**
   * Returns the replication setting that tolerates the fewest unavailable replicas, or the first
   * such setting if there is a tie. Settings with only one replica are ignored.
   */
  private Optional<Setting> leastFaultTolerantReplication() {
    return pools.stream()
        .flatMap(pool -> pool.replication().settings().stream())
        .filter(setting -> setting.factor() >= 2)
        .min(Comparator.comparingLong(setting -> setting.replicas().spareReplicas()));
  }

  private static int toleratedVoterFailures(int voters) {
    return (voters - 1) / 2;
  }
}
