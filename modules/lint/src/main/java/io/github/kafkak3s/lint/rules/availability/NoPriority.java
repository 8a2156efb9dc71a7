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
              workload.quotedName() + " does not set a priorityClassName")
          .consequence(
              "when a node runs out of memory, the kubelet gives Kafka's pods no priority over other pods, and may evict them")
          .help(
              "set priorityClassName in the pod template to a PriorityClass that exists in the Kubernetes cluster");
    }
  }
}
