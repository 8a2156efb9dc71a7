package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Optional;

/**
 * Maps values in a bundle back to their source, so that findings point to the file that the user
 * edits.
 */
@FunctionalInterface
public interface Origin {
  /** The mapping for hand-written manifests, which are not generated from another file. */
  Origin HAND_WRITTEN = value -> Optional.empty();

  /**
   * A manifest value that a finding refers to.
   *
   * @param field the kafka.yaml field to change in order to fix the finding, or an empty string if
   *     the field should be derived from the value
   * @param valueName the name of the value, such as a Kafka config property, if the rule provided
   *     it
   * @param object the object that contains the value
   * @param pointer the JSON pointer of the value within the object
   * @param location the location of the value
   * @param text the scalar's text, the affected line of a block scalar, or an empty string for a
   *     map or list
   */
  record Value(
      String field,
      String valueName,
      K8sObject object,
      String pointer,
      SourceLocation location,
      String text) {}

  /**
   * The source of a value.
   *
   * @param location the location that the user should edit
   * @param isKafkaYaml whether that location is in kafka.yaml, as opposed to an extra manifest
   */
  record Source(SourceLocation location, boolean isKafkaYaml) {}

  /**
   * Returns the source that a value was generated from, or empty if the user edits the value
   * directly.
   */
  Optional<Source> sourceOf(Value value);
}
