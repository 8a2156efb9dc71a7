package io.github.kafkak3s.operations.survey;

/**
 * A taint of a Kubernetes node.
 *
 * @param value the taint's value, or empty if it has none
 */
public record Taint(String key, String value, String effect) {
  boolean repelsPods() {
    return !effect.equals("PreferNoSchedule");
  }

  /** Returns whether Kubernetes sets this taint for a temporary state, such as disk pressure. */
  boolean isCondition() {
    return key.startsWith("node.kubernetes.io/")
        || key.startsWith("node.cloudprovider.kubernetes.io/");
  }

  /** Returns the taint in the notation of {@code kubectl taint}. */
  @Override
  public String toString() {
    return key + (value.isEmpty() ? "" : "=" + value) + ":" + effect;
  }
}
