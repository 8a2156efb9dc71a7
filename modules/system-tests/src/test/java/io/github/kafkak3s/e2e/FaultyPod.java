package io.github.kafkak3s.e2e;

import io.github.kafkak3s.overload.FaultyClient;
import java.util.Optional;

/** A {@link FaultyClient} in a pod, which authenticates as the user {@code shop}. */
record FaultyPod(ClientDeployment deployment) {
  static FaultyPod start(TestCluster testCluster, String name, String mistake, int count) {
    return new FaultyPod(ClientDeployment.start(
        testCluster.project(),
        testCluster.namespace(),
        name,
        "kafka-user-shop",
        FaultyClient.class,
        "0.0.0.0",
        mistake,
        Integer.toString(count)));
  }

  /** Returns the number of repetitions that the brokers have served, if the client has finished. */
  Optional<Integer> result() {
    return FaultyClient.findResult(deployment.log().lines());
  }

  int awaitResult() {
    Wait.until("the faulty client has finished", () -> result().isPresent());
    return result().orElseThrow();
  }

  void delete() {
    deployment.delete();
  }
}
