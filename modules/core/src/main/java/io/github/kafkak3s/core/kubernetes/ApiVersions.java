package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.List;
import java.util.Optional;

/**
 * Records when Kubernetes removed API versions ("Deprecated API Migration Guide") and when it
 * enabled fields ("Feature Gates").
 */
public final class ApiVersions {
  /** The oldest minor release that any vendor still supports, used if no target is given. */
  public static final int OLDEST_SUPPORTED_MINOR = 31;

  /**
   * A removed API version.
   *
   * @param minor the first Kubernetes minor release without it
   * @param successor the replacement
   */
  public record Removal(int minor, String successor) {}

  /**
   * A field that older Kubernetes releases ignore.
   *
   * @param field the dotted path of the field
   * @param minor the first Kubernetes minor release that enables the field by default
   * @param partiallyEnabledMinor an earlier minor release in which only some patch releases enable
   *     the field; 0 if there is none
   */
  public record GatedField(String kind, String field, int minor, int partiallyEnabledMinor) {
    private GatedField(String kind, String field, int minor) {
      this(kind, field, minor, 0);
    }
  }

  /** The field that lets a rolling update restart several StatefulSet pods at once. */
  private static final String MAX_UNAVAILABLE = "spec.updateStrategy.rollingUpdate.maxUnavailable";

  private static final List<String[]> REMOVED_API_ROWS =
      Resources.readTsvRows(ApiVersions.class, "removed-apis.tsv");

  private static final List<GatedField> GATED_FIELDS = List.of(
      // Enabled in 1.35.0 to 1.35.3, then reverted (feature gate MaxUnavailableStatefulSet).
      new GatedField("StatefulSet", MAX_UNAVAILABLE, 37, 35),
      new GatedField("StatefulSet", "spec.template.spec.resources", 34),
      new GatedField("StatefulSet", "spec.template.spec.hostUsers", 33),
      new GatedField("StatefulSet", "spec.ordinals", 27),
      new GatedField("StatefulSet", "spec.persistentVolumeClaimRetentionPolicy", 27),
      new GatedField("PodDisruptionBudget", "spec.unhealthyPodEvictionPolicy", 27),
      new GatedField("Service", "spec.trafficDistribution", 31));

  private ApiVersions() {}

  /**
   * Returns the removal details if the given Kubernetes release no longer serves the API version.
   */
  public static Optional<Removal> findRemoval(String apiVersion, String kind, int minor) {
    for (String[] row : REMOVED_API_ROWS) {
      if (row[0].equals(apiVersion)
          && (row[1].equals("*") || row[1].equals(kind))
          && Integer.parseInt(row[2]) <= minor) {
        return Optional.of(new Removal(Integer.parseInt(row[2]), row[3]));
      }
    }
    return Optional.empty();
  }

  /** Returns the fields of a kind that the given release ignores. */
  public static List<GatedField> ignoredFields(String kind, int minor) {
    return GATED_FIELDS.stream()
        .filter(each -> each.kind().equals(kind)
            && each.minor() > minor
            && each.partiallyEnabledMinor() != minor)
        .toList();
  }

  /** Returns whether a release may update several pods of a StatefulSet at once. */
  public static boolean mayHonorMaxUnavailable(int minor) {
    return ignoredFields("StatefulSet", minor).stream()
        .noneMatch(each -> each.field().equals(MAX_UNAVAILABLE));
  }

  /**
   * Returns the minor number of a version such as {@code 1.35}, or empty if the version is
   * malformed.
   */
  public static Optional<Integer> parseMinorVersion(String version) {
    int minor = version.startsWith("1.") ? Digits.parseOrMinusOne(version.substring(2), 3) : -1;
    return minor < 0 ? Optional.empty() : Optional.of(minor);
  }
}
