package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.objects.Workload;

/** KK7007: reports pods without a priority class, which are evicted and preempted first. */
public final class NoPriority implements WorkloadRule {
  @Override
  public void check(Workload workload, Reporter reporter) {
    if (workload.podSpec().textAt("priorityClassName").isEmpty()) {
      reporter
          .at(
              workload.podSpecLocation(),
              "the pods of " + workload.displayName() + " have no priorityClassName")
          .consequence("when a node runs out of memory, the kubelet evicts them like any batch job")
          .help("set priorityClassName to a PriorityClass of the Kubernetes cluster");
    }
  }
}
