package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the namespace in which the old cluster runs, which Flux or Argo CD may set. */
final class DeployedNamespace {
  private static final List<String> METADATA = List.of("metadata");

  private DeployedNamespace() {}

  /**
   * Returns the namespace, or an empty string if nothing sets one.
   *
   * @param written the namespace in the manifests, or an empty string
   */
  static String of(ManifestSet set, String written, Notes notes) {
    Map<String, GitOpsDeployer> deployers = new LinkedHashMap<>();
    for (GitOpsDeployer deployer : set.deployers()) {
      namespaceUnder(deployer, written).ifPresent(name -> deployers.putIfAbsent(name, deployer));
    }
    // A placeholder, such as a Flux variable, does not identify a namespace.
    String namespace = deployers.keySet().stream()
        .filter(name -> name.matches("[a-z0-9-]+"))
        .findFirst()
        .orElse(written);
    if (deployers.keySet().stream().anyMatch(name -> !name.equals(namespace))) {
      notes.report(
          Harm.NOT_COMPARED,
          "Flux or Argo CD applies the manifests to %s. Set metadata.namespace to the namespace of the cluster that you replace."
              .formatted(Texts.shortenForDisplay(String.join(", ", deployers.keySet()))),
          METADATA);
    } else if (!namespace.equals(written)) {
      notes.explain(
          "This namespace was taken from %s."
              .formatted(deployers.get(namespace).object().displayName()),
          METADATA);
    }
    return namespace;
  }

  /** Reports that nothing shows the namespace of the old cluster. */
  static void reportUnknown(Notes notes) {
    notes.report(
        Harm.NOT_COMPARED,
        "The manifests have no namespace, so the cluster's name is used. Check metadata.namespace.",
        METADATA);
  }

  private static Optional<String> namespaceUnder(GitOpsDeployer deployer, String written) {
    return deployer
        .namespaceOverride()
        .map(entry -> entry.value().textAt())
        .or(() -> written.isEmpty() ? deployer.defaultNamespace() : Optional.of(written));
  }
}
