package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Logs the environments that a goal leaves out, and clusters that the build describes twice. */
record SelectionNotices(Project project) {
  void print(Compilation compilation) {
    List<String> omitted = compilation.environments().stream()
        .filter(environment -> !compilation.files().containsKey(environment))
        .toList();
    if (!omitted.isEmpty()) {
      project
          .log()
          .info("Using only the environment %s of %s, and leaving out %s"
              .formatted(
                  project.environment(),
                  project.kafkaYamlDisplayPath(),
                  Texts.joinWithAnd(omitted)));
    }
    // Goals such as start deploy nothing, and may well use a test copy of the cluster.
    if (List.of("generate", "plan", "check", "lint").stream()
        .anyMatch(goal -> goal.equals(project.module().goalName()))) {
      compilation.files().values().forEach(this::warnIfDescribedTwice);
    }
  }

  private void warnIfDescribedTwice(KafkaFile cluster) {
    String name = cluster.metadata().effectiveNamespace() + "/" + cluster.name();
    List<String> identity = List.of(
        name,
        cluster.environment(),
        cluster.spec().optionalValue(KafkaSpec.CLUSTER_ID).orElse(""));
    synchronized (project.module().buildLock()) {
      List<Path> files =
          project.module().filesByCluster().computeIfAbsent(identity, key -> new ArrayList<>());
      if (files.contains(project.file())) {
        return;
      }
      files.add(project.file());
      if (files.size() > 1) {
        project
            .log()
            .warn(
                ("%s and %s both describe the cluster %s. On the same Kubernetes cluster, their manifests overwrite each other."
                        + " To share a cluster, keep one file and include team files in it. For details, run: %s")
                    .formatted(
                        project.paths().displayPath(files.get(0)),
                        project.kafkaYamlDisplayPath(),
                        name,
                        project.module().goalCommand("explain", Map.of("page", "teams"))));
      }
    }
  }
}
