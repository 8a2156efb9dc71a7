package io.github.kafkak3s.tasks;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/** Decides whether a missing kafka.yaml is an error. */
public final class KafkaYaml {
  /** The default file name, relative to the project directory. */
  public static final String DEFAULT_FILE_NAME = "kafka.yaml";

  private KafkaYaml() {}

  /**
   * Returns whether anything exists at a path. Directories, unreadable files and dangling links
   * count, so that they are reported as errors instead of being skipped.
   */
  public static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Reports a missing kafka.yaml if the module has manifests that were generated from it, or if no
   * module in the build has a kafka.yaml. Otherwise reports nothing, because a goal invoked at the
   * root also runs in modules that do not use Kafka.
   *
   * @param outputName the output directory, relative to the project
   * @param hasBundles whether the output directory contains generated files
   */
  static void reportMissing(
      BuildModule module, String outputName, boolean hasBundles, Findings findings) {
    SourceLocation location = SourceLocation.ofFile(DEFAULT_FILE_NAME);
    if (hasBundles) {
      findings.add(
          InputRules.UNREADABLE_INPUT,
          location,
          "there is no such file, but " + outputName + " has manifests generated from it",
          "restore the file, or set kafka-k3s.file to its new path. If no cluster is"
              + " deployed from the manifests any more, delete " + outputName);
    } else if (module.isFirstOfBuildWithoutKafkaYaml()) {
      String init = "run " + module.goalCommand("init", Map.of()) + " to write a starter file";
      boolean isSubmodule = Files.exists(module.paths().base().resolveSibling("pom.xml"));
      findings.add(
          InputRules.UNREADABLE_INPUT,
          location,
          "there is no such file in any module",
          isSubmodule
              ? "if the cluster is in another module, run the goal at the root of the build. Otherwise, "
                  + init
              : init);
    }
  }
}
