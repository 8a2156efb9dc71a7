package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.objects.PodCountParser;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.OptionalInt;

/** Computes how many pods a rolling update takes down at once. */
public final class RollingUpdate {
  /**
   * The limit of each workload that the restarter updates. Only one pod of all such workloads is
   * down at a time.
   */
  static final int ONE_POD_OVERALL = -1;

  private RollingUpdate() {}

  /** Returns {@link #maxPodsDownAtOnce}, or {@link #ONE_POD_OVERALL}. */
  static int limitOf(Workload workload) {
    return workload.isUpdatedByRestarter() ? ONE_POD_OVERALL : maxPodsDownAtOnce(workload);
  }

  /**
   * Returns how many pods of a workload a rolling update takes down at once. Rolling updates ignore
   * disruption budgets. See "StatefulSets" and "Deployments" in the Kubernetes documentation.
   */
  public static int maxPodsDownAtOnce(Workload workload) {
    int pods = workload.replicas();
    return switch (workload.object().kind()) {
      case "StatefulSet", "DaemonSet" -> {
        boolean isByHand =
            workload.object().node().textAt("spec", "updateStrategy", "type").equals("OnDelete");
        yield isByHand
            ? workload.isUpdatedByRestarter() ? 1 : 0
            : explicitMaxUnavailable(workload, "updateStrategy", pods, true).orElse(1);
      }
      case "Deployment" -> {
        boolean isAtOnce =
            workload.object().node().textAt("spec", "strategy", "type").equals("Recreate");
        yield isAtOnce
            ? pods
            : explicitMaxUnavailable(workload, "strategy", pods, false)
                .orElse(Math.max(1, pods / 4));
      }
      default -> 0;
    };
  }

  private static OptionalInt explicitMaxUnavailable(
      Workload workload, String strategy, int pods, boolean isRoundedUp) {
    String text =
        workload.object().node().textAt("spec", strategy, "rollingUpdate", "maxUnavailable");
    return PodCountParser.parse(text, pods, isRoundedUp);
  }
}
