package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.legacy.DowngradeChain;
import io.github.kafkak3s.compiler.render.AcceptedChanges;
import io.github.kafkak3s.compiler.render.ObjectPatch;
import io.github.kafkak3s.compiler.render.ProvisionRenderer;
import io.github.kafkak3s.compiler.render.RenderedObject;
import io.github.kafkak3s.compiler.render.Renderer;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PatchSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The compiled output of one cluster. It depends only on the cluster definition and the defaults.
 *
 * @param file the cluster as declared in kafka.yaml
 * @param cluster the resolved cluster; empty if resolution failed, in which case there are no
 *     objects
 * @param objects the Kubernetes objects, with the user's patches applied
 * @param texts the serialized objects by file name
 * @param findings the errors and warnings
 * @param notes informational messages that are not findings
 */
record RenderedCluster(
    KafkaFile file,
    Optional<Cluster> cluster,
    List<RenderedObject> objects,
    Map<String, String> texts,
    Findings findings,
    List<String> notes) {
  /**
   * Resolves a cluster, renders it and writes its objects as text.
   *
   * @param accepted the breaking changes that users have accepted, see {@link AcceptedChanges}
   */
  static RenderedCluster render(
      KafkaFile file, Defaults defaults, String accepted, OptionCatalogues catalogues) {
    Findings findings = new Findings();
    List<String> notes = new ArrayList<>();
    Optional<Cluster> cluster =
        ClusterResolver.resolve(file, defaults, catalogues, findings, notes);
    List<RenderedObject> objects = cluster.isEmpty()
        ? List.of()
        : Renderer.render(
            cluster.get(), patches(file), new DowngradeChain(cluster.get()), findings);
    AcceptedChanges.addAnnotation(accepted, objects);
    Map<String, String> texts = new TreeMap<>();
    for (RenderedObject object : objects) {
      texts.put(object.fileName(), object.toYaml());
    }
    cluster.ifPresent(resolved -> texts.computeIfPresent(
        ProvisionRenderer.deploymentName(resolved) + "-deployment.yaml",
        (name, yaml) -> ProvisionRenderer.withPasswordSections(resolved, yaml)));
    return new RenderedCluster(file, cluster, objects, texts, findings, notes);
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
