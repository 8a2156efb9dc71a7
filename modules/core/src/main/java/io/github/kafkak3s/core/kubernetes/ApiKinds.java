package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The stable built-in Kubernetes kinds and their current API versions. */
public final class ApiKinds {
  private static final Map<String, String> API_VERSIONS_BY_KIND = new HashMap<>();

  static {
    for (String[] row : Resources.readTsvRows(ApiKinds.class, "kinds.tsv")) {
      for (String kind : row[1].split(" ")) {
        API_VERSIONS_BY_KIND.put(kind, row[0]);
      }
    }
  }

  /** The groups common in Kafka manifests, for which all kinds are listed. */
  private static final Set<String> FULLY_LISTED_GROUPS =
      Set.of("", "apps", "batch", "networking.k8s.io", "policy", "rbac.authorization.k8s.io");

  private ApiKinds() {}

  /** A valid combination of apiVersion and kind. */
  public record VersionedKind(String apiVersion, String kind) {}

  /**
   * Suggests the intended kind if the group has never had the given kind. Returns empty if the kind
   * is valid, or may be a custom resource or from a later release.
   *
   * @param group the group without the version
   */
  public static Optional<VersionedKind> suggestKind(String group, String kind) {
    // A group without a dot cannot belong to a custom resource, because the API server requires a
    // dot in such group names.
    boolean isOwn = group.indexOf('.') < 0 || ApiGroups.isBuiltIn(group);
    String version = API_VERSIONS_BY_KIND.get(kind);
    if (version != null) {
      return isOwn && !group.equals(groupOf(version))
          ? Optional.of(new VersionedKind(version, kind))
          : Optional.empty();
    }
    return FULLY_LISTED_GROUPS.contains(group) && !kind.endsWith("List")
        ? NearestName.findAmong(kind, new TreeSet<>(API_VERSIONS_BY_KIND.keySet()))
            .map(near -> new VersionedKind(API_VERSIONS_BY_KIND.get(near), near))
        : Optional.empty();
  }

  private static String groupOf(String apiVersion) {
    int slash = apiVersion.indexOf('/');
    return slash < 0 ? "" : apiVersion.substring(0, slash);
  }
}
