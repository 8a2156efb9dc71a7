package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.operations.status.advice.ErrorContext;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.collect.ClusterCollector;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** Looks up the advice for the errors in Kafka's log. */
final class LoggedErrors {
  private LoggedErrors() {}

  /** Explains an error that the first pod of a generated cluster has logged. */
  static Problem explainKafkaError(String message) throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    StatusContext context =
        ClusterCollector.queryCluster(committed, new SimulatedKubernetes(committed), answers -> {});
    return new ErrorContext(context, context.kafkaPods().get(0), "kafka", message)
        .explainWith(KafkaErrors.TABLE)
        .orElseThrow();
  }
}
