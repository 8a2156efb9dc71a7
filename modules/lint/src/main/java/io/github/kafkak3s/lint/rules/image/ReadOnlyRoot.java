package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * KK4012: reports a read-only root filesystem without volumes for the paths that Kafka writes to.
 */
public final class ReadOnlyRoot implements TemplateRule {
  private static final String READ_ONLY_ROOT_FIELD = "readOnlyRootFilesystem";

  /**
   * Matches the JVM options that set the directory into which Kafka unpacks the native snappy and
   * zstd libraries.
   */
  private static final Pattern TEMP_DIRECTORY_OPTION = Pattern.compile(
      "-D(?:java\\.io\\.tmpdir|org\\.xerial\\.snappy\\.tempdir|ZstdTempFolder)=([^\\s\"']+)");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    boolean isReadOnly = appliesTo(node);
    List<String> paths = isReadOnly ? findUnwritablePaths(node) : List.of();
    if (!paths.isEmpty()) {
      reporter
          .at(
              node.container().node().keyLocationOf("securityContext", READ_ONLY_ROOT_FIELD),
              ("the root filesystem of container \"%s\" is read-only, but the image writes to %s, which is not on a writable volume")
                  .formatted(node.container().name(), String.join(", ", paths)))
          .consequence("the container exits before Kafka starts (read-only file system)")
          .help(findHelpForDataPath(node, paths)
              .orElse("mount an emptyDir at each path that the image writes to"
                  + (node.startMethod().mechanism() == KafkaStartMethod.Mechanism.COMMAND
                      ? ", or set LOG_DIR to a writable volume"
                      : "")));
    }
    if (isReadOnly
        && !node.isDedicatedController()
        && node.container().image().kafkaImageFamily().hasJava()) {
      checkTempDirectory(node, reporter);
    }
  }

  /** Returns whether Kafka's container has a read-only root filesystem. */
  static boolean appliesTo(KafkaNode node) {
    return node.container()
        .node()
        .textAt("securityContext", READ_ONLY_ROOT_FIELD)
        .equals("true");
  }

  /**
   * Reports a temporary directory that is not writable. Kafka unpacks the native snappy and zstd
   * libraries into that directory on first use.
   */
  private static void checkTempDirectory(KafkaNode node, Reporter reporter) {
    if (node.startMethod().mechanism() == KafkaStartMethod.Mechanism.UNKNOWN) {
      return;
    }
    String path = node.environment().all().stream()
        .flatMap(
            variable -> TEMP_DIRECTORY_OPTION.matcher(variable.text().raw()).results())
        .map(option -> option.group(1))
        .findFirst()
        .orElse("/tmp");
    if (path.startsWith("/")
        && ShellText.ofRaw(path).isKnown()
        && !isOnWritableVolume(node, path)) {
      boolean isRecompressed =
          node.declaredConfig().value("compression.type").orElse("").trim().matches("snappy|zstd");
      reporter
          .at(
              node.container().node().keyLocationOf("securityContext", READ_ONLY_ROOT_FIELD),
              "Kafka cannot unpack its compression libraries, because the root filesystem of container \"%s\" is read-only and %s is not on a writable volume"
                  .formatted(node.container().name(), path))
          .severity(isRecompressed ? Severity.ERROR : Severity.WARNING)
          .impact(Impact.CANNOT_SERVE)
          .consequence(
              "the pod becomes ready, but the broker rejects every batch that is compressed with snappy or zstd")
          .help(findHelpForDataPath(node, List.of(path)).orElse("mount an emptyDir at " + path));
    }
  }

  /**
   * Returns the help for a path on a volume with Kafka's data, which an emptyDir would hide. Such a
   * path is unwritable only if the volume is mounted read-only.
   */
  private static Optional<String> findHelpForDataPath(KafkaNode node, List<String> paths) {
    return paths.stream()
        .flatMap(path -> node.container().mountOf(path).stream())
        .filter(mount -> node.logDirectories().stream()
            .flatMap(directory -> directory.mount().stream())
            .anyMatch(mount::equals))
        .findFirst()
        .map(mount -> "remove readOnly from the mount at %s, which holds Kafka's data"
            .formatted(mount.path()));
  }

  private static List<String> findUnwritablePaths(KafkaNode node) {
    List<String> paths = new ArrayList<>();
    Optional<String> config = node.image().configDirectory();
    if (node.isStartedByImageEntrypoint()
        && node.image() != KafkaImage.BITNAMI
        && config.isPresent()
        && node.container().mountOf(config.get()).isEmpty()) {
      paths.add(config.get());
    }
    Optional<String> logs = gcLogDirectory(node);
    if (node.startMethod().mechanism() != KafkaStartMethod.Mechanism.UNKNOWN
        && logs.isPresent()
        && node.environment().isDefinitelyUnset("KAFKA_GC_LOG_OPTS")
        && !isOnWritableVolume(node, logs.get())) {
      paths.add(logs.get());
    }
    return paths;
  }

  private static boolean isOnWritableVolume(KafkaNode node, String path) {
    Optional<Mount> mount = node.container().mountOf(path);
    return mount.isPresent() && !node.workload().isReadOnly(mount.get());
  }

  /**
   * Returns the directory in which {@code kafka-run-class} puts the GC log. The JVM exits if it
   * cannot write there.
   */
  static Optional<String> gcLogDirectory(KafkaNode node) {
    if (!node.environment().isDefinitelyUnset("LOG_DIR")) {
      Optional<String> path = node.environment().knownValue("LOG_DIR");
      return path.isPresent() && path.get().startsWith("/") ? path : Optional.empty();
    }
    return node.image().mapsAllKafkaVariables() ? node.image().logDirectory() : Optional.empty();
  }
}
