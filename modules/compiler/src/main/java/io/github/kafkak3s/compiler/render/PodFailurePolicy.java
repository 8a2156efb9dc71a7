package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.core.yaml.Json;
import java.util.List;
import java.util.Map;

/** Renders the {@code podFailurePolicy} of a Job. */
public final class PodFailurePolicy {
  private PodFailurePolicy() {}

  /**
   * Returns a policy that fails the Job without a retry if the container exits with the given code.
   * Disruptions, such as evictions, do not count towards the {@code backoffLimit}.
   */
  public static Map<String, Object> failOnExitCode(String container, int exitCode) {
    List<Object> disruption = List.of(Map.of("type", "DisruptionTarget", "status", "True"));
    Map<String, Object> exitCodes =
        Json.object("containerName", container, "operator", "In", "values", List.of(exitCode));
    return Map.of(
        "rules",
        List.of(
            Json.object("action", "Ignore", "onPodConditions", disruption),
            Json.object("action", "FailJob", "onExitCodes", exitCodes)));
  }
}
