package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.previous.ManifestPool;
import io.github.kafkak3s.compiler.render.ImageList;
import io.github.kafkak3s.compiler.spec.ImageSpec;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.LintSpec;
import io.github.kafkak3s.compiler.spec.TeamFile;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.EnvironmentAdvice;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import io.github.kafkak3s.manifests.objects.ImageRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Combines the compiled clusters of one kafka.yaml. Deduplicates their findings and records the
 * resources that would conflict on the same Kubernetes cluster.
 */
final class CompilationBuilder {
  private final List<KafkaFile> clusters;
  private final EnvironmentAdvice advice;
  private final ManifestPool pool;
  private final List<Bundle> bundles = new ArrayList<>();
  private final Map<String, KafkaFile> sources = new LinkedHashMap<>();
  private final Map<String, SourceMap> sourceMaps = new HashMap<>();
  private final Map<String, Cluster> resolved = new LinkedHashMap<>();
  private final Map<String, OutputVersions> versions = new HashMap<>();
  private final SortedSet<String> images = new TreeSet<>();
  private final Map<String, String> copies = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();
  private final Map<Finding, List<String>> environmentsByFinding = new LinkedHashMap<>();
  private final Map<String, List<Finding>> findingsByBundle = new HashMap<>();
  private final EnvironmentConflicts overlaps = new EnvironmentConflicts();
  private final NamespaceConflicts namespaces = new NamespaceConflicts();

  /**
   * Creates an empty result.
   *
   * @param file the display name of kafka.yaml
   * @param clusters all clusters that the file declares
   */
  CompilationBuilder(String file, List<KafkaFile> clusters, ManifestPool pool) {
    this.clusters = clusters;
    this.pool = pool;
    this.advice = new EnvironmentAdvice(
        file,
        clusters.get(0).teamFiles().stream().map(TeamFile::name).toList(),
        clusters.stream()
            .map(KafkaFile::environment)
            .filter(name -> !name.isEmpty())
            .toList());
  }

  /** Adds the compiled output of the next cluster in kafka.yaml. */
  void addCluster(RenderedCluster rendering, ExtraManifests.MatchedManifests extras) {
    KafkaFile file = rendering.file();
    LintSpec lint = file.spec().value(KafkaSpec.LINT);
    findingsByBundle.put(file.directory(), rendering.findings().sorted());
    for (Finding finding : findingsByBundle.get(file.directory())) {
      if (finding.severity() == Severity.ERROR || !lint.turnsOff(finding.rule())) {
        environmentsByFinding
            .computeIfAbsent(finding, any -> new ArrayList<>())
            .add(file.environment());
      }
    }
    if (rendering.cluster().isEmpty()) {
      return;
    }
    String prefix = file.environment().isEmpty() ? "" : file.environment() + ": ";
    for (String note : rendering.notes()) {
      notes.add(prefix + note);
    }
    List<Object> trees = new ArrayList<>();
    rendering.objects().forEach(object -> trees.add(object.tree()));
    trees.addAll(extras.trees());
    images.addAll(ImageList.collectFrom(trees));
    if (clusters.size() > 1) {
      overlaps.addBundleObjects(file.directory(), trees, rendering.cluster().get());
    }
    Map<String, ManifestFile> files = new TreeMap<>(rendering.files());
    extras
        .texts()
        .forEach((name, text) -> files.put(name, pool.add(GeneratedFileMarkers.withHeader(text))));
    extras.names().forEach((copy, name) -> copies.put(file.directory() + "/" + copy, name));
    Bundle bundle = Bundle.withKustomization(file.directory(), files);
    bundles.add(bundle);
    sources.put(file.directory(), file);
    sourceMaps.put(file.directory(), new SourceMap(file, rendering.objects()));
    resolved.put(file.directory(), rendering.cluster().get());
    versions.put(file.directory(), rendering.versions().orElseThrow());
    namespaces.addBundle(file, bundle);
  }

  /**
   * Combines the added clusters into one compilation.
   *
   * @param text the content of kafka.yaml
   * @param findings receives the findings of each cluster and conflicts between clusters
   */
  Compilation toCompilation(String text, Findings findings) {
    rejectSharedDigests(findings);
    environmentsByFinding.forEach(
        (finding, some) -> findings.add(withEnvironmentNames(some, finding)));
    notes.addAll(namespaces.notes());
    return new Compilation(
        text,
        bundles,
        sources,
        sourceMaps,
        resolved,
        versions,
        clusters,
        advice.environments(),
        String.join("\n", images) + "\n",
        copies,
        notes,
        overlaps.messages(),
        findingsByBundle);
  }

  /**
   * Reports an error if environments pin different Kafka versions to the same image digest, because
   * the digest would make them all run the same version.
   */
  private void rejectSharedDigests(Findings findings) {
    Map<String, ImageRef> pinned = new HashMap<>();
    for (String image : images) {
      ImageRef reference = ImageRef.parse(image);
      String digest = reference.digest().orElse("");
      if (reference.kafkaImageFamily().hasKnownEntrypoint()
          && reference.hasSameDigestButOtherVersion(
              pinned.merge(digest, reference, (first, any) -> first))) {
        clusters.stream()
            .flatMap(file -> file.spec().find(KafkaSpec.IMAGE).stream())
            .flatMap(each -> each.value().find(ImageSpec.DIGEST).stream())
            .filter(each -> each.value().equals(digest))
            .findFirst()
            .ifPresent(each -> findings.add(
                CompilerRules.VERSION_MISMATCH,
                each.location(),
                ("environments that use Kafka %s and Kafka %s share this image digest. The "
                        + "digest selects the image, so they would all run the same version")
                    .formatted(
                        pinned.get(digest).tag().orElse(""), reference.tag().orElse("")),
                "set a separate spec.image.digest in each environment, or remove the digest"));
      }
    }
  }

  /**
   * Prefixes a finding's message with environment names, if the finding is in the part of
   * kafka.yaml that all environments share but affects only some of them.
   */
  private Finding withEnvironmentNames(List<String> affectedEnvironments, Finding finding) {
    boolean isNamed = advice.pointsToSharedLine(finding)
        && affectedEnvironments.size() < advice.environments().size();
    Finding named = isNamed
        ? new Finding(
            finding.rule(),
            finding.severity(),
            finding.location(),
            "in environment \"%s\": %s"
                .formatted(
                    EnvironmentAdvice.joinNames(affectedEnvironments, affectedEnvironments.size()),
                    finding.message()),
            finding.help())
        : finding;
    return advice.limitHelpToEnvironments(named, affectedEnvironments, affectedEnvironments.size());
  }
}
