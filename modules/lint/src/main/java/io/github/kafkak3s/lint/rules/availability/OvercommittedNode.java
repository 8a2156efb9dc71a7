package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.PodResources;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.Workload;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * KK7016: reports pods that together need more memory, CPU or disk space than the Kubernetes nodes
 * can provide, however the pods are placed.
 */
public final class OvercommittedNode implements LintRule {
  /**
   * The fraction of a disk that pods can use. The kubelet of K3s evicts pods if less than 5 % of a
   * disk is free.
   */
  private static final BigDecimal USABLE_DISK_FRACTION = new BigDecimal("0.95");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<Workload> workloads = bundle.kafkaWorkloads();
    boolean mayTolerate = workloads.stream().anyMatch(NodeFit::mayTolerateUnknownTaint);
    List<KubernetesNode> hosts = bundle.context().nodes().orElse(List.of()).stream()
        .filter(host -> host.isSchedulable() || mayTolerate)
        .toList();
    if (hosts.isEmpty()) {
      return;
    }
    boolean isOverRequested =
        reportIfOvercommitted(ResourceType.REQUESTED_MEMORY, hosts, bundle, reporter)
            || reportIfOvercommitted(ResourceType.REQUESTED_CPU, hosts, bundle, reporter);
    if (!isOverRequested) {
      reportIfOvercommitted(ResourceType.MEMORY_LIMIT, hosts, bundle, reporter);
    }
    reportIfOvercommitted(ResourceType.DISK, hosts, bundle, reporter);
  }

  /** A node resource that pods consume. */
  private enum ResourceType {
    REQUESTED_MEMORY("a memory request", KubernetesNode::memory),
    REQUESTED_CPU("a CPU request", KubernetesNode::cpu),
    MEMORY_LIMIT("a memory limit", KubernetesNode::memory),
    DISK("local volumes", KubernetesNode::disk);

    private final String shown;
    private final Function<KubernetesNode, Optional<Quantity>> has;

    ResourceType(String shown, Function<KubernetesNode, Optional<Quantity>> has) {
      this.shown = shown;
      this.has = has;
    }

    private Optional<PodResources> demandOf(Workload workload, ManifestSet set) {
      return switch (this) {
        case REQUESTED_MEMORY -> PodResources.computeTotal(workload, "requests", "memory");
        case REQUESTED_CPU -> PodResources.computeTotal(workload, "requests", "cpu");
        case MEMORY_LIMIT -> PodResources.computeTotal(workload, "limits", "memory");
        case DISK -> PodResources.computeLocalDiskTotal(workload, set);
      };
    }

    /**
     * Returns the capacity of a node that is available to pods, after subtracting K3s's own memory
     * or the kubelet's disk reserve.
     */
    private BigDecimal availableCapacity(KubernetesNode host) {
      BigDecimal all = has.apply(host).orElseThrow().amount();
      return switch (this) {
        case MEMORY_LIMIT -> host.memoryForPods().orElseThrow();
        case DISK -> all.multiply(USABLE_DISK_FRACTION);
        default -> all;
      };
    }
  }

  /**
   * A group of pods with the same resource requirements.
   *
   * @param size the resources that each pod needs
   * @param pods the number of pods
   */
  private record EqualSizedPods(PodResources size, int pods) {}

  private static boolean reportIfOvercommitted(
      ResourceType demand, List<KubernetesNode> hosts, ManifestModel bundle, Reporter reporter) {
    if (hosts.stream().anyMatch(host -> demand.has.apply(host).isEmpty())) {
      return false;
    }
    List<BigDecimal> room = hosts.stream().map(demand::availableCapacity).toList();
    List<EqualSizedPods> all = new ArrayList<>();
    for (Workload workload : bundle.kafkaWorkloads()) {
      demand
          .demandOf(workload, bundle.set())
          .filter(size -> size.amount().signum() > 0)
          .filter(
              size -> demand == ResourceType.DISK || fitsOnAnyEmptyNode(workload, demand, hosts))
          .ifPresent(size -> all.add(new EqualSizedPods(size, workload.replicas())));
    }
    all.sort(Comparator.comparing((EqualSizedPods pods) -> pods.size().amount()).reversed());
    BigDecimal sum = BigDecimal.ZERO;
    long count = 0;
    for (EqualSizedPods pods : all) {
      BigDecimal size = pods.size().amount();
      sum = sum.add(size.multiply(BigDecimal.valueOf(pods.pods())));
      count += pods.pods();
      boolean isFull = sum.compareTo(room.stream().reduce(BigDecimal.ZERO, BigDecimal::add)) > 0;
      // The list is sorted by descending size, so every pod counted so far needs at least this
      // amount.
      if (isFull || count > countPodsThatFit(size, room)) {
        report(demand, pods, count, hosts, reporter);
        return true;
      }
    }
    return false;
  }

  /** Returns whether a pod fits on at least one empty node. KK7015 reports pods that do not. */
  private static boolean fitsOnAnyEmptyNode(
      Workload workload, ResourceType demand, List<KubernetesNode> hosts) {
    String resource = demand == ResourceType.REQUESTED_CPU ? "cpu" : "memory";
    return PodResources.computeTotal(workload, "requests", resource)
        .map(asked -> hosts.stream()
            .map(host -> demand.has.apply(host).orElseThrow())
            .anyMatch(size -> size.amount().compareTo(asked.amount()) >= 0))
        .orElse(true);
  }

  private static long countPodsThatFit(BigDecimal size, List<BigDecimal> capacities) {
    long locations = 0;
    for (BigDecimal each : capacities) {
      locations += each.divide(size, 0, RoundingMode.DOWN)
          .min(BigDecimal.valueOf(1_000_000))
          .longValue();
    }
    return locations;
  }

  private static void report(
      ResourceType demand,
      EqualSizedPods pods,
      long count,
      List<KubernetesNode> hosts,
      Reporter reporter) {
    List<Quantity> sizes =
        hosts.stream().map(host -> demand.has.apply(host).orElseThrow()).toList();
    String size = new Quantity(pods.size().amount(), sizes.get(0).form()).toCanonicalForm();
    String shown = hosts.size() == 1
        ? "one node with a capacity of " + sizes.get(0).toCanonicalForm()
        : hosts.size() + " nodes that each have a capacity of "
            + String.join(
                " or ", sizes.stream().map(Quantity::toCanonicalForm).distinct().toList());
    reporter
        .at(
            pods.size().largestValueNode().location(),
            (count == 1
                    ? "a Kafka pod with %s of %s does not fit on %s%s"
                    : count + " Kafka pods with %s of %s or more do not fit on %s%s")
                .formatted(
                    demand.shown,
                    size,
                    shown,
                    demand == ResourceType.MEMORY_LIMIT
                        ? ". K3s itself uses 1.6 GB on a server node and 0.3 GB on an agent node"
                        : ""))
        .consequence(
            switch (demand) {
              case MEMORY_LIMIT ->
                "a node runs out of memory before its pods reach their limits, and the kernel kills one of the pods";
              case DISK ->
                "nothing enforces the size of node-local volumes. When the node's disk is full, the kubelet evicts the pods on that node";
              default -> "some pods stay Pending, either immediately or after a node restarts";
            })
        .help("give the Kafka pods fewer resources, or add a Kubernetes node");
  }
}
