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
record SelectionNotices(CompileStep step) {
  void print(Compilation compilation) {
    List<String> omitted = compilation.environments().stream()
        .filter(environment -> !compilation.files().containsKey(environment))
        .toList();
    if (!omitted.isEmpty()) {
      step.log()
          .info("Using only the environment %s of %s, and leaving out %s"
              .formatted(
                  step.environment(), step.kafkaYamlDisplayPath(), Texts.joinWithAnd(omitted)));
    }
    // Goals such as start deploy nothing, and may well use a test copy of the cluster.
    if (List.of("generate", "plan", "check", "lint").stream()
        .anyMatch(goal -> goal.equals(step.module().goalName()))) {
      compilation.files().values().forEach(this::warnIfDescribedTwice);
    }
  }

  private void warnIfDescribedTwice(KafkaFile cluster) {
    String name = cluster.metadata().effectiveNamespace() + "/" + cluster.name();
    List<String> identity = List.of(
        name,
        cluster.environment(),
        cluster.spec().optionalValue(KafkaSpec.CLUSTER_ID).orElse(""));
    synchronized (step.module().buildLock()) {
      List<Path> files =
          step.module().filesByCluster().computeIfAbsent(identity, key -> new ArrayList<>());
      if (files.contains(step.file())) {
        return;
      }
      files.add(step.file());
      if (files.size() > 1) {
        step.log()
            .warn(
                ("%s and %s both describe the cluster %s. On the same Kubernetes cluster, their manifests overwrite each other."
                        + " To share a cluster, keep one file and include team files in it. For details, run: %s")
                    .formatted(
                        step.paths().displayPath(files.get(0)),
                        step.kafkaYamlDisplayPath(),
                        name,
                        step.module().goalCommand("explain", Map.of("page", "teams"))));
      }
    }
  }
}
