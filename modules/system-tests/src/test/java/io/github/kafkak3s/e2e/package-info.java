/**
 * End-to-end tests on a real Kubernetes cluster. Run them with {@code mvn -Pcluster verify}; see
 * {@code tools/README.md}. The test methods of each class run in order and share one Kafka cluster.
 */
package io.github.kafkak3s.e2e;
