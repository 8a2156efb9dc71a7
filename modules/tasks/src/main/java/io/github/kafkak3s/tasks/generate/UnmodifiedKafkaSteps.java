package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.tasks.BuildModule;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The duties that the first plan of a cluster without the agent lists for its owner. */
final class UnmodifiedKafkaSteps {
  private static final String MONITOR =
      "monitor the free disk space and the clock of each node. A broker exits when its disk is"
          + " full, and a wrong clock can delete records";
  private static final String REPAIR =
      "after a power cut or the loss of a disk, follow the advice of status. Kafka may wait for"
          + " a manual step";
  private static final String CONSIDER_AGENT =
      "decide whether you need agent: true. The agent runs in Kafka's JVM, automates most of these"
          + " steps, and guards against damaged disks, which can otherwise lose records";

  private UnmodifiedKafkaSteps() {}

  /** Returns the steps for a new cluster, or no steps if the cluster has the agent. */
  static List<Plan.Step> of(Cluster cluster, BuildModule module) {
    if (cluster.hasAgent()) {
      return List.of();
    }
    String status = module.goalCommand("status", Map.of());
    String explain = module.goalCommand("explain", Map.of("page", "unmodified-kafka"));
    return List.of(
        new Plan.Step(MONITOR, Optional.empty(), Severity.INFO),
        new Plan.Step(REPAIR, Optional.of(status), Severity.INFO),
        new Plan.Step(CONSIDER_AGENT, Optional.of(explain), Severity.INFO));
  }
}
