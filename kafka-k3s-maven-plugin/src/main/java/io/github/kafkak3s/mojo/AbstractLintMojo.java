package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.lint.LintInput;
import java.io.File;
import org.apache.maven.plugins.annotations.Parameter;

/** Base class with the parameters of the goals that check kafka.yaml or other manifests. */
abstract class AbstractLintMojo extends AbstractClusterMojo {
  /**
   * The path of a manifest file, or a directory of manifests, to use instead of kafka.yaml. Each
   * directory that contains manifests is checked separately, unless a kustomization combines it
   * with other directories.
   */
  @Parameter(property = "kafka-k3s.manifests")
  File manifests;

  /**
   * The directory that contains the generated manifests, relative to the project directory.
   * Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * The number of K3s server and agent nodes in the target Kubernetes cluster, for example
   * {@code servers=1,agents=2}. This parameter overrides {@code spec.target.nodes} in kafka.yaml.
   * If neither is set, the lint rules that need this information are skipped.
   */
  @Parameter(property = "kafka-k3s.nodes")
  private String nodes;

  /**
   * The lowest severity at which a lint finding fails the build. Valid values are {@code error}
   * (the default), {@code warning}, {@code info} and {@code never}. This parameter overrides
   * {@code spec.lint.failOn} in kafka.yaml. It also applies to the {@code rehearse} goal, which
   * lints the manifests before it starts any brokers.
   */
  @Parameter(property = "kafka-k3s.failOn")
  private String failOn;

  /**
   * The path of the baseline file, relative to the project directory. Findings that are listed in
   * this file do not fail the build.
   */
  @Parameter(property = "kafka-k3s.baseline")
  private File baseline;

  final LintInput lintInput() {
    return new LintInput(file, outputDirectory, environment(), manifests, nodes, failOn, baseline);
  }
}
