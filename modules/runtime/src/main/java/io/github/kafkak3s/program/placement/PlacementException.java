package io.github.kafkak3s.program.placement;

/** Reports that restored partitions cannot get their replicas. The message is for the user. */
public final class PlacementException extends Exception {
  private static final long serialVersionUID = 1;

  PlacementException(String message) {
    super(message);
  }
}
