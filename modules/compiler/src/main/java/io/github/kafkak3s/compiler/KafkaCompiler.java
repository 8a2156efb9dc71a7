package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.OrderedParallel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compiles a kafka.yaml in memory. The same input produces the same bytes on every platform.
 *
 * <pre>
 * kafka.yaml
 *   │ KafkaFileReader     parses one cluster per environment, with its team files
 *   │ DefaultsSelector    selects the defaults of each cluster's committed bundle
 *   │ RenderedCluster     resolves the cluster and renders its manifests
 *   │ TeamLimits          checks that each team file keeps to its prefixes
 *   │ ExtraManifests      adds the user's own manifests
 *   │ CompilationBuilder  combines the findings, notes and images of all clusters
 *   ▼
 * deploy/&lt;cluster&gt;/
 * </pre>
 */
public final class KafkaCompiler {
  private static final int MIN_ENVIRONMENTS_FOR_PARALLELISM = 64;

  private KafkaCompiler() {}

  /**
   * Compiles a file as if nothing were committed; see {@link #compile(Path, Path, Optional,
   * Findings)}.
   */
  public static Optional<Compilation> compile(Path base, Path file, Findings findings) {
    return compile(base, file, Optional.empty(), findings);
  }

  /**
   * Compiles a file with all its environments. Many environments are compiled in parallel; the
   * results keep file order.
   *
   * @param base the project directory; source locations are relative to it
   * @param file the absolute path of kafka.yaml
   * @param committed the committed bundles, whose {@link Defaults} are kept
   * @param findings receives errors and warnings
   * @return the compilation, or empty if an error was reported
   */
  public static Optional<Compilation> compile(
      Path base, Path file, Optional<CommittedBundles> committed, Findings findings) {
    return compile(new SourceFiles(base, file), committed, findings);
  }

  /**
   * Compiles the given text as if it were the content of {@code file}.
   *
   * @param base the project directory; source locations are relative to it
   * @param file the absolute path of kafka.yaml
   * @param text the YAML to compile
   * @param committed the committed bundles, whose {@link Defaults} are kept
   * @param findings receives errors and warnings
   * @return the compilation, or empty if an error was reported
   */
  public static Optional<Compilation> compile(
      Path base, Path file, String text, Optional<CommittedBundles> committed, Findings findings) {
    return compile(new SourceFiles(base, file, Map.of(file, text)), committed, findings);
  }

  /** Compiles kafka.yaml and its team files. Returns empty if an error was reported. */
  public static Optional<Compilation> compile(
      SourceFiles sources, Optional<CommittedBundles> committed, Findings findings) {
    int before = findings.errorCount();
    Path file = sources.kafkaYaml();
    Optional<String> text = sources.read(file, findings);
    Optional<List<KafkaFile>> read =
        text.flatMap(content -> KafkaFileReader.read(sources, content, findings));
    if (read.isEmpty()) {
      return Optional.empty();
    }
    List<KafkaFile> clusters = read.get();
    DefaultsSelector defaults = new DefaultsSelector(committed, clusters);
    ExtraManifests extras = new ExtraManifests(sources.base(), file.getParent());
    CompilationBuilder environments = new CompilationBuilder(sources.nameOf(file), clusters);
    OrderedParallel.mapInOrder(
        clusters, MIN_ENVIRONMENTS_FOR_PARALLELISM, defaults::render, rendering -> {
          TeamLimits.check(rendering);
          rendering
              .cluster()
              .ifPresent(cluster -> PartitionLimit.check(cluster, rendering.findings()));
          environments.addCluster(rendering, extras.select(rendering));
        });
    Compilation compilation = environments.toCompilation(text.orElseThrow(), findings);
    return findings.errorCount() > before ? Optional.empty() : Optional.of(compilation);
  }
}
