package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads the output that was saved from a three-node Kubernetes 1.34 cluster, in
 * {@code status/saved}. Logs are shortened and objects are reduced to the relevant fields. The
 * {@code committed} directory has the shared manifests, and each state's own {@code committed}
 * directory overrides individual files.
 */
final class SavedStates {
  static final Path SAVED = CaseFiles.groupDirectory("status").resolve("saved");

  private SavedStates() {}

  static List<String> names() throws Exception {
    try (Stream<Path> all = Files.list(SAVED)) {
      return all.filter(each -> Files.exists(each.resolve("objects.json")))
          .map(each -> each.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  static SavedKubectlOutput savedOutput(String name) {
    return new SavedKubectlOutput(SAVED.resolve(name));
  }

  static CommittedManifests loadCommittedManifests(String name, Path directory) throws Exception {
    Path deploy = Files.createDirectories(directory.resolve(name));
    for (Path source : List.of(SAVED.resolve("committed"), SAVED.resolve(name + "/committed"))) {
      try (Stream<Path> files = Files.exists(source) ? Files.list(source) : Stream.empty()) {
        for (Path file : files.toList()) {
          Files.copy(file, deploy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    return CommittedManifests.find(deploy, "deploy", new Findings()).get(0);
  }
}
