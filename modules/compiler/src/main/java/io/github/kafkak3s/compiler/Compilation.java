package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.TeamFile;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of compiling a kafka.yaml.
 *
 * @param text the content of kafka.yaml
 * @param bundles one bundle per environment, in file order; a single bundle if there are no
 *     environments
 * @param files the cluster definition of each bundle, by bundle directory
 * @param sourceMaps the source map of each bundle, by bundle directory
 * @param clusters the resolved cluster of each bundle, by bundle directory
 * @param versions the versions of each bundle, by bundle directory
 * @param allClusters the cluster definitions of all environments, including those without a bundle
 * @param environments the environment names; empty if the file declares none
 * @param images the content of images.txt, which lists the fully qualified images of all bundles,
 *     sorted, one per line
 * @param extraManifestSources the source file of each extra manifest, by its path in the output
 *     directory, such as {@code kafka/console.yaml}
 * @param notes informational messages that are not findings
 * @param environmentConflicts a message for each group of environments that cannot share a
 *     Kubernetes cluster, keyed by their bundle directories
 * @param findings the findings about each bundle, including those that {@code lint.rules} turns
 *     off, by bundle directory
 */
public record Compilation(
    String text,
    List<Bundle> bundles,
    Map<String, KafkaFile> files,
    Map<String, SourceMap> sourceMaps,
    Map<String, Cluster> clusters,
    Map<String, OutputVersions> versions,
    List<KafkaFile> allClusters,
    List<String> environments,
    String images,
    Map<String, String> extraManifestSources,
    List<String> notes,
    Map<List<String>, String> environmentConflicts,
    Map<String, List<Finding>> findings) {
  public Compilation {
    bundles = List.copyOf(bundles);
    files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    sourceMaps = Map.copyOf(sourceMaps);
    clusters = Collections.unmodifiableMap(new LinkedHashMap<>(clusters));
    versions = Map.copyOf(versions);
    allClusters = List.copyOf(allClusters);
    environments = List.copyOf(environments);
    extraManifestSources = Map.copyOf(extraManifestSources);
    notes = List.copyOf(notes);
    findings = Map.copyOf(findings);
    environmentConflicts = Collections.unmodifiableMap(new LinkedHashMap<>(environmentConflicts));
  }

  public OutputVersions versionsOf(Cluster cluster) {
    return versions.get(cluster.directory());
  }

  /** Returns the files that kafka.yaml includes, which are the same for all environments. */
  public List<TeamFile> teamFiles() {
    return allClusters.get(0).teamFiles();
  }

  /**
   * Returns a copy that contains only the given environment's bundle. The image list still covers
   * all environments.
   */
  public Compilation withOnlyEnvironment(String environment) {
    return new Compilation(
        text,
        bundles.stream()
            .filter(bundle -> bundle.directory().equals(environment))
            .toList(),
        Map.of(environment, files.get(environment)),
        Map.of(environment, sourceMaps.get(environment)),
        Map.of(environment, clusters.get(environment)),
        Map.of(environment, versions.get(environment)),
        allClusters,
        environments,
        images,
        extraManifestSources,
        notes,
        environmentConflicts,
        findings);
  }
}
