package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;

/** Recognizes a generated restarter that restarts Kafka pods after their certificate is renewed. */
public final class RenewalRestarts {
  /**
   * The restarter's environment variable. Each of its lines starts with the name of a StatefulSet.
   */
  public static final String VARIABLE = "TLS_SECRETS";

  private RenewalRestarts() {}

  /**
   * Returns whether one of a bundle's workloads is such a restarter for the pods of a StatefulSet.
   */
  public static boolean cover(Workload statefulSet, List<Workload> workloads) {
    return workloads.stream()
        .filter(each -> each.object().isGenerated()
            && each.object().namespace().equals(statefulSet.object().namespace()))
        .flatMap(each -> each.containers().stream())
        .flatMap(container -> container.env().stream())
        .filter(entry -> entry.name().equals(VARIABLE))
        .flatMap(entry -> entry.literal().orElse("").lines())
        .anyMatch(line -> line.startsWith(statefulSet.object().name() + " "));
  }
}
