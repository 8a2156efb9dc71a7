package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Workload;

/** A lint rule that checks each workload that runs Kafka, such as a StatefulSet. */
public interface WorkloadRule extends LintRule {
  @Override
  default void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.kafkaWorkloads()) {
      check(workload, reporter.forObject(workload.object()));
    }
  }

  void check(Workload workload, Reporter reporter);
}
