package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * KK7012: reports a PodDisruptionBudget that allows more evictions than the quorum or the topics
 * tolerate, and node upgrades that bypass the budget.
 */
public final class BudgetBreaksQuorum implements LintRule {
  private static final String NOT_IN_SYNC_CONSEQUENCE =
      "the next Kafka pod can stop before the previous pod is in sync. The quorum is then lost, or writes with acks=all fail";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<AllowedDisruptions> disruptions = AllowedDisruptions.all(bundle);
    for (KafkaCluster cluster : bundle.clusters()) {
      // Report each budget only once. If it endangers both the quorum and the topics, the quorum is
      // reported because it is checked first.
      Set<AllowedDisruptions> reported = new HashSet<>();
      for (FaultTolerance tolerance : FaultTolerance.of(cluster)) {
        checkTotalEvictions(tolerance, disruptions, reported, reporter)
            .ifPresent(Reporter.FindingBuilder::markLatent);
      }
      // A single topic may be less available than the cluster on purpose, so this is only a
      // warning.
      for (FaultTolerance tolerance : FaultTolerance.ofCreatedTopics(bundle, cluster)) {
        checkTotalEvictions(tolerance, disruptions, reported, reporter)
            .ifPresent(report -> report.severity(Severity.WARNING));
      }
    }
    if (bundle.clusters().stream()
        .anyMatch(cluster -> !FaultTolerance.of(cluster).isEmpty())) {
      bundle.set().ofKind("Plan").forEach(plan -> checkUpgradePlan(plan, reporter));
      bundle.workloads().forEach(workload -> checkKured(workload, reporter));
    }
  }

  /**
   * Reports a Plan of Rancher's system-upgrade-controller that deletes pods instead of evicting
   * them.
   */
  private static void checkUpgradePlan(K8sObject plan, Reporter reporter) {
    if (plan.group().equals("upgrade.cattle.io")
        && plan.node().textAt("spec", "drain", "disableEviction").equals("true")) {
      long concurrency =
          KafkaNodeConfig.parseLong(plan.node().textAt("spec", "concurrency")).orElse(1L);
      reporter
          .at(
              plan,
              plan.keyLocationOf("spec", "drain", "disableEviction"),
              "%s sets disableEviction, so its drains ignore Kafka's PodDisruptionBudget and delete the pods%s"
                  .formatted(
                      plan.quotedName(),
                      concurrency > 1 ? " on %s nodes at once".formatted(concurrency) : ""))
          .consequence(
              concurrency > 1
                  ? "each node upgrade can stop several Kafka pods at once. The quorum is then lost, or writes with acks=all fail"
                  : NOT_IN_SYNC_CONSEQUENCE)
          .help("remove disableEviction" + (concurrency > 1 ? ", and set concurrency: 1" : ""));
    }
  }

  /**
   * Reports a kured (Kubernetes reboot daemon) container that is configured to reboot a node even
   * if the PodDisruptionBudget has blocked the node's drain.
   */
  private static void checkKured(Workload workload, Reporter reporter) {
    workload.containers().stream()
        .filter(container -> container.image().repository().endsWith("/kured"))
        .flatMap(container -> container.commandLine().stream())
        .filter(word -> word.text().matches("--force-reboot(=true)?"))
        .forEach(word -> reporter
            .at(
                word.location(),
                "kured runs with --force-reboot, so it reboots a node even if Kafka's PodDisruptionBudget blocks the drain")
            .consequence(NOT_IN_SYNC_CONSEQUENCE)
            .affectsKafka()
            .help("remove --force-reboot"));
  }

  /**
   * Adds up the evictions that the budgets allow, and reports the first budget at which the total
   * exceeds the fault tolerance. Budgets are independent, so their evictions can happen at the same
   * time.
   */
  private static Optional<Reporter.FindingBuilder> checkTotalEvictions(
      FaultTolerance tolerance,
      List<AllowedDisruptions> disruptions,
      Set<AllowedDisruptions> reported,
      Reporter reporter) {
    Map<AllowedDisruptions, Integer> covered = new IdentityHashMap<>();
    for (KafkaNode node : tolerance.nodes()) {
      List<AllowedDisruptions> covering = new ArrayList<>(disruptions);
      covering.removeIf(each -> !each.budget().covers(node.workload(), node.index()));
      // Count only pods that exactly one PodDisruptionBudget selects, because Kubernetes refuses to
      // evict a pod that has several.
      if (covering.size() == 1) {
        covered.put(covering.get(0), covered.getOrDefault(covering.get(0), 0) + 1);
      }
    }
    List<AllowedDisruptions> before = new ArrayList<>();
    int evicted = 0;
    for (AllowedDisruptions disruption : disruptions) {
      int taken = Math.min(disruption.allowed(), covered.getOrDefault(disruption, 0));
      evicted += taken;
      if (evicted > tolerance.max()) {
        return reported.add(disruption)
            ? Optional.of(reportTooManyEvictions(tolerance, disruption, before, evicted, reporter))
            : Optional.empty();
      }
      if (taken > 0) {
        before.add(disruption);
      }
    }
    return Optional.empty();
  }

  private static Reporter.FindingBuilder reportTooManyEvictions(
      FaultTolerance tolerance,
      AllowedDisruptions disruption,
      List<AllowedDisruptions> earlierBudgets,
      int evicted,
      Reporter reporter) {
    Reporter.FindingBuilder report = reporter
        .at(
            disruption.budget().object(),
            disruption.location(),
            "%s in %s allows drains to evict %s pods%s, but %s tolerates the loss of only %s"
                .formatted(
                    disruption.displayName(),
                    disruption.budget().object().quotedName(),
                    evicted,
                    earlierBudgets.isEmpty()
                        ? " at once"
                        : " at once, together with the other PodDisruptionBudgets",
                    tolerance.subject(),
                    tolerance.max()))
        .consequence(
            "if two Kubernetes nodes are drained at the same time, the Kafka cluster stops working")
        .help(
            earlierBudgets.isEmpty()
                ? disruption.maxUnavailableHelp(tolerance.max())
                : "use one PodDisruptionBudget for all these pods, with maxUnavailable: "
                    + tolerance.max());
    earlierBudgets.forEach(other -> report.related(other.location(), other.displayName()));
    return report;
  }
}
