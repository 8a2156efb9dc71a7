package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of evaluating the kustomizations of a bundle.
 *
 * @param changedObjects the objects that differ from their source files
 * @param unresolvedChanges the objects with changes that could not be evaluated, mapped to the
 *     cause
 * @param unresolved all constructs that could not be evaluated, in kustomization order
 * @param externalSources the unresolved constructs that add objects, mapped to the source of those
 *     objects
 * @param objectsWithUnknownKeys the generated ConfigMaps and Secrets whose keys are unknown; they
 *     are still applied
 * @param unlistedObjects the objects in files that no kustomization lists; they are not applied
 * @param unmatchedPatches the patches that match no known object; they may target objects from an
 *     external source
 */
public record KustomizeOutcome(
    Set<K8sObject> changedObjects,
    Map<K8sObject, UnresolvedConstruct> unresolvedChanges,
    List<UnresolvedConstruct> unresolved,
    Map<UnresolvedConstruct, ExternalSource> externalSources,
    List<K8sObject> objectsWithUnknownKeys,
    List<K8sObject> unlistedObjects,
    List<K8sObject> unmatchedPatches,
    List<Problem> problems) {
  public static final KustomizeOutcome EMPTY = new KustomizeOutcome(
      Set.of(), Map.of(), List.of(), Map.of(), List.of(), List.of(), List.of(), List.of());

  /** How {@code kubectl kustomize} reacts to a problem. */
  public enum BuildEffect {
    /** Kustomize cannot parse the kustomization. */
    INVALID,
    /** The build fails. */
    REJECTED,
    /** The build fails until the user creates a file that is not checked into Git. */
    NEEDS_FILE,
    /** The build fails in Kustomize 5.5 but may succeed in later releases. */
    REJECTED_BY_RELEASE,
    /** Kustomize ignores the entry. */
    IGNORED
  }

  /**
   * A source of objects that the plugin cannot read, such as a remote URL or a Helm chart.
   *
   * @param name the URL, path or chart name; empty if the source has no name
   * @param kind the kind of the objects, or an empty string for any kind
   */
  public record ExternalSource(String name, String kind) {}

  /** A problem in a kustomization. */
  public record Problem(BuildEffect effect, SourceLocation location, String message, String help) {}
}
