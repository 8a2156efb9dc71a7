package io.github.kafkak3s.operations.status.model;

import java.util.List;
import java.util.Optional;

/**
 * The result of listing objects of kinds that may be forbidden or not installed.
 *
 * @param error the reason why objects are missing from the list
 */
public record Listing(LiveObjects objects, Coverage coverage, Optional<String> error) {
  public static final Listing UNKNOWN =
      new Listing(new LiveObjects(List.of()), Coverage.UNKNOWN, Optional.empty());

  /** How much the list proves about objects that it does not contain. */
  public enum Coverage {
    COMPLETE,
    PARTIAL,
    KIND_NOT_INSTALLED,
    UNKNOWN
  }
}
