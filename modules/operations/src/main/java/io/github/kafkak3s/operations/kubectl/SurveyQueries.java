package io.github.kafkak3s.operations.kubectl;

/** The read-only queries that describe a Kubernetes cluster before it has Kafka. */
public interface SurveyQueries {
  QueryResult nodes();

  /** Returns the Prometheus Operator's {@code Prometheus} objects in all namespaces. */
  QueryResult prometheuses();
}
