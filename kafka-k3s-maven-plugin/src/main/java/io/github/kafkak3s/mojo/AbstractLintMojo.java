package io.github.kafkak3s.mojo;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.maven.plugins.annotations.Parameter;

/** Base class with the parameters of the goals that check kafka.yaml or other manifests. */
abstract class AbstractLintMojo extends AbstractClusterMojo {
  /**
   * A manifest file or a directory of manifests to use instead of kafka.yaml. Each subdirectory is
   * treated as a separate bundle.
   */
  @Parameter(property = "kafka-k3s.manifests")
  File manifests;

  /** The directory of the committed manifests, relative to the project. Default: {@code deploy}. */
  @Parameter(property = "kafka-k3s.outputDirectory")
  File outputDirectory;

  /**
   * The Kubernetes nodes of the target cluster, for example {@code servers=1,agents=2}. Overrides
   * {@code spec.target.nodes} in kafka.yaml. Rules that depend on the nodes are skipped if the
   * nodes are unknown.
   */
  @Parameter(property = "kafka-k3s.nodes")
  String nodes;

  /**
   * The lowest severity of a lint finding that fails the build: {@code error}, {@code warning},
   * {@code info} or {@code never}. {@code rehearse} checks this before it starts any broker.
   * Overrides {@code spec.lint.failOn} in kafka.yaml. Default: {@code error}.
   */
  @Parameter(property = "kafka-k3s.failOn")
  String failOn;

  /**
   * The baseline file, relative to the project. It lists known findings that do not fail the build.
   */
  @Parameter(property = "kafka-k3s.baseline")
  File baseline;

  /**
   * Returns the module's baseline file. Falls back to the root project's baseline, which earlier
   * plugin versions wrote for all modules.
   */
  final Optional<Path> baseline(BuildModule module) {
    if (baseline == null) {
      return Optional.empty();
    }
    ProjectPaths paths = module.paths();
    Path atRoot = paths.root().resolve(paths.relativeToProject(baseline.toPath()));
    return Optional.of(!baseline.exists() && Files.exists(atRoot) ? atRoot : baseline.toPath());
  }
}
