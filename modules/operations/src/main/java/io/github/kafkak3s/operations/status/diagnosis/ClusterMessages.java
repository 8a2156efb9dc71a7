package io.github.kafkak3s.operations.status.diagnosis;

import io.github.kafkak3s.operations.status.advice.AddOnAdvice;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about the cluster as a whole. */
final class ClusterMessages {
  private ClusterMessages() {}

  static Problem outage(String writeAvailability) {
    return Problem.error("Outage: " + writeAvailability)
        .withHelp("follow the help for the first problem above. To wait until the pods are"
            + " ready, run the status goal with -Dkafka-k3s.wait=600");
  }

  static Problem notDeployed(StatusContext context, String directory, String namespace) {
    Advice advice = new Advice(context);
    return Problem.error(directory + " is not deployed in " + namespace)
        .withHelp(
            advice.restoreLostCluster(),
            "if Kafka runs in another Kubernetes cluster, select its kubectl context"
                + " with -Dkafka-k3s.context=<name>",
            advice.deploy(),
            AddOnAdvice.forMissing(context.committed().bundle().set().objects().stream()));
  }
}
