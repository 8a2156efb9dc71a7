package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.List;
import java.util.Optional;

/**
 * A prediction of the availability model, together with the behaviour observed on real brokers.
 *
 * @param promise the capability under test, such as writes or durability
 * @param event the failure or action, such as {@code kafka-1 and kafka-2 are killed}
 * @param downPods the pods that were down, in order; empty for a rolling update
 * @param guarantee the guarantee that covers the event, such as {@code writes: 1 node failure}, if
 *     any
 * @param model whether the model predicts that the promise holds; empty if the model has no result
 * @param observed whether the promise held on the brokers; empty if it could not be observed
 * @param measurement the measurement, such as {@code first acknowledgement after 9.4 s}
 */
public record Prediction(
    Capability promise,
    String event,
    List<String> downPods,
    Optional<String> guarantee,
    Optional<Boolean> model,
    Optional<Boolean> observed,
    String measurement) {
  public boolean hasPredictionAndObservation() {
    return model.isPresent() && observed.isPresent();
  }

  /** Returns whether the observation contradicts the prediction, which is a bug in this plugin. */
  public boolean isDisagreement() {
    return hasPredictionAndObservation() && !model.equals(observed);
  }

  /** Returns whether the brokers violated a guarantee. */
  public boolean violatesGuarantee() {
    return guarantee.isPresent() && observed.isPresent() && !observed.get();
  }
}
