package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.cluster.Confirmation;
import io.github.kafkak3s.compiler.legacy.DowngradeChain;
import io.github.kafkak3s.compiler.legacy.OlderDefaults;
import io.github.kafkak3s.compiler.previous.ManifestPool;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.previous.VersionAnnotations;
import io.github.kafkak3s.compiler.render.AcceptedChanges;
import io.github.kafkak3s.compiler.render.ObjectPatch;
import io.github.kafkak3s.compiler.render.ProvisionRenderer;
import io.github.kafkak3s.compiler.render.RenderedObject;
import io.github.kafkak3s.compiler.render.Renderer;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PatchSpec;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The compiled output of one cluster.
 *
 * @param file the cluster as declared in kafka.yaml
 * @param cluster the resolved cluster; empty if resolution failed, in which case there are no
 *     objects
 * @param versions the versions of the output; empty if none could be selected
 * @param objects the Kubernetes objects, with the user's patches applied
 * @param files the serialized objects by file name
 * @param findings the errors and warnings
 * @param notes informational messages that are not findings
 */
record RenderedCluster(
    KafkaFile file,
    Optional<Cluster> cluster,
    Optional<OutputVersions> versions,
    List<RenderedObject> objects,
    Map<String, ManifestFile> files,
    Findings findings,
    List<String> notes) {
  static RenderedCluster failed(KafkaFile file, Finding error) {
    Findings findings = new Findings();
    findings.add(error);
    return new RenderedCluster(
        file, Optional.empty(), Optional.empty(), List.of(), Map.of(), findings, List.of());
  }

  /** Resolves a cluster, renders it in the given versions, and writes its objects as text. */
  static RenderedCluster render(
      KafkaFile file,
      PreviousBundle previous,
      CompileOptions options,
      OutputVersions versions,
      OptionCatalogues catalogues,
      ManifestPool pool) {
    Findings findings = new Findings();
    List<String> notes = new ArrayList<>();
    // A new cluster has no held retention to confirm.
    List<Confirmation> deletions =
        previous.versions().isEmpty() ? List.of() : options.confirmedDeletions();
    OlderDefaults defaults = new OlderDefaults(versions);
    Optional<Cluster> cluster = new ClusterResolver(file, catalogues, findings, notes)
        .resolve(defaults, defaults.complete(previous.state()), deletions);
    List<RenderedObject> objects = cluster.isEmpty()
        ? List.of()
        : Renderer.render(
            cluster.get(),
            patches(file),
            new DowngradeChain(cluster.get(), versions),
            object -> VersionAnnotations.addTo(object, cluster.get(), versions),
            findings);
    String accepted = options.acceptedRuleIds().getOrDefault(file.directory(), "");
    AcceptedChanges.addAnnotation(
        AcceptedChanges.join(previous.acceptedRuleIds(), accepted), objects);
    Map<String, ManifestFile> files = new TreeMap<>();
    for (RenderedObject object : objects) {
      files.put(object.fileName(), pool.write(object));
    }
    cluster.ifPresent(resolved -> files.computeIfPresent(
        ProvisionRenderer.deploymentName(resolved) + "-deployment.yaml",
        (name, yaml) ->
            ManifestFile.of(ProvisionRenderer.withPasswordSections(resolved, yaml.text()))));
    Map<String, ManifestFile> committed = previous.files().files();
    files.replaceAll(
        (name, generated) -> pool.add(generated, Optional.ofNullable(committed.get(name))));
    return new RenderedCluster(
        file, cluster, Optional.of(versions), objects, files, findings, notes);
  }

  private static List<ObjectPatch> patches(KafkaFile file) {
    List<ObjectPatch> patches = new ArrayList<>();
    for (PatchSpec spec : Located.withoutLocations(file.spec().value(KafkaSpec.PATCHES))) {
      PatchSpec.Target target = spec.value(PatchSpec.TARGET);
      patches.add(new ObjectPatch(
          target.get(PatchSpec.Target.NAME).location(),
          target.value(PatchSpec.Target.KIND),
          target.value(PatchSpec.Target.NAME),
          Located.withoutLocations(spec.value(PatchSpec.PATCH))));
    }
    return patches;
  }
}
