package io.github.kafkak3s.operations.status;

import java.util.stream.Stream;

/**
 * A property of a problem that other parts of the diagnosis depend on. Each message template in
 * {@code causes.yaml} or {@code errors.yaml} lists its traits, and placeholders in the template's
 * help text can imply further traits.
 */
enum Trait {
  /** The suggested fix changes the manifests, which starts a rolling update. */
  EDITS_MANIFESTS,

  /** A Kafka setting has a wrong value. */
  WRONG_SETTING,

  /** The cause is in the pod template or its configuration, so a new revision may have fixed it. */
  OF_POD_TEMPLATE,

  /** Kafka responds too late to a probe. */
  PROBE_TIMEOUT,

  /** The suggested fix can lead to the deletion of the pods' PVCs. */
  REPLACES_DISK;

  /** Returns the traits that a placeholder implies, given its name without the argument. */
  static Stream<Trait> impliedByPlaceholder(String name) {
    return switch (name) {
      case "setting" -> Stream.of(EDITS_MANIFESTS, OF_POD_TEMPLATE, WRONG_SETTING);
      case "correct", "accept" -> Stream.of(EDITS_MANIFESTS, OF_POD_TEMPLATE);
      case "edit", "restart" -> Stream.of(EDITS_MANIFESTS);
      default -> Stream.empty();
    };
  }
}
