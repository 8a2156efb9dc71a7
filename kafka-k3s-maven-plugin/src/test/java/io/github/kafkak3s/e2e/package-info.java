/**
 * End-to-end tests on a real Kubernetes cluster. Run them with {@code mvn -Pcluster verify}; see
 * {@code tools/README.md}. Each test class uses one Kafka cluster and runs its methods on it in
 * order.
 */
package io.github.kafkak3s.e2e;
