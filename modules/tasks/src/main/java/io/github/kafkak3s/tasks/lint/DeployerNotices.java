package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestRules;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.operations.git.CommittedFiles;
import io.github.kafkak3s.operations.git.GitCheckout;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the Flux and Argo CD objects of the repository that change a bundle, which a lint of
 * kafka.yaml does not evaluate.
 */
record DeployerNotices(Project project, Path root) {
  /** Returns a warning for each such object. Returns none outside a Git working tree. */
  static List<Finding> find(Project project, Compilation compilation) {
    return GitCheckout.findRoot(project.outputDirectory())
        .map(root -> new DeployerNotices(project, root).find(compilation))
        .orElse(List.of());
  }

  private List<Finding> find(Compilation compilation) {
    String output = ProjectPaths.relativePath(root, project.outputDirectory());
    return CommittedFiles.findYamlContaining(root, GitOpsDeployer.KEYWORDS).stream()
        .flatMap(this::readDeployers)
        .filter(deployer -> !deployer.changes().isEmpty())
        .filter(deployer -> List.of(output, output + "/*").contains(deployer.path())
            || compilation.bundles().stream()
                .anyMatch(
                    bundle -> FileNames.join(output, bundle.directory()).equals(deployer.path())))
        .map(this::toFinding)
        .toList();
  }

  private Stream<GitOpsDeployer> readDeployers(String path) {
    try {
      Path file = root.resolve(path);
      String name = project.paths().relativeToProject(file);
      Findings ignored = new Findings();
      return YamlSource.read(file, name, YamlLimits.MANIFESTS, ignored).stream()
          .flatMap(text -> ManifestReader.parse("", Map.of(name, text), ignored).objects().stream())
          .flatMap(object -> GitOpsDeployer.findAllIn(object).stream());
    } catch (InvalidPathException notInThisLocale) {
      return Stream.empty();
    }
  }

  private Finding toFinding(GitOpsDeployer deployer) {
    YamlMap.Entry setting = deployer.changes().get(0);
    String manifests = project.paths().relativeToProject(root);
    String command = project
        .module()
        .goalCommand("lint", Map.of("kafka-k3s.manifests", manifests.isEmpty() ? "." : manifests));
    return new Finding(
            ManifestRules.NOT_ANALYZED,
            Severity.WARNING,
            setting.keyLocation(),
            "%s is checked without the changes that %s makes with %s"
                .formatted(deployer.path(), deployer.object().quotedName(), setting.name()),
            "make these changes in kafka.yaml instead, for example with spec.patches. To check inline patches where they are, run "
                + command)
        .withConsequence(
            "the findings, the failure tolerance and the plan may not describe the deployed cluster");
  }
}
