package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import java.util.List;
import java.util.Optional;

/** KK4006: reports a volume mount that hides files in the image. */
public final class HiddenImageFiles implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (String program :
        node.isStartedByImageEntrypoint() ? node.image().entrypointPrograms() : List.<String>of()) {
      hidingMount(node, program)
          .ifPresent(mount -> reporter
              .at(mount.location(), describeHiddenFile(mount, program))
              .consequence("the container exits before Kafka starts (no such file or directory)")
              .help("mount the volume at a directory that does not exist in the image"));
    }
    checkLoggingConfig(node, reporter);
  }

  private static void checkLoggingConfig(KafkaNode node, Reporter reporter) {
    String directory = node.image().configDirectory().orElse("");
    if (!node.image().mapsAllKafkaVariables()
        || !node.environment().isDefinitelyUnset("KAFKA_LOG4J_OPTS")) {
      return;
    }
    String file = directory
        + (node.release().isAtLeast(Threshold.LOG4J2) ? "/log4j2.yaml" : "/log4j.properties");
    hidingMount(node, file)
        .filter(mount -> staysHiddenAfterStartup(node, mount))
        .filter(mount ->
            node.files().stream().noneMatch(each -> each.path().startsWith(directory + "/log4j")))
        .ifPresent(
            mount -> reporter
                .at(mount.location(), describeHiddenFile(mount, file))
                .consequence(
                    "Kafka starts without a logging configuration, and kubectl logs shows only"
                        + " errors")
                .help(
                    "mount the volume at a directory that does not exist in the image, such as /etc/kafka-config. Alternatively, add a logging configuration and point KAFKA_LOG4J_OPTS to it"));
  }

  /**
   * Returns whether a mount still hides the logging configuration after the entrypoint has run. The
   * image's entrypoint recreates the file if the mount is writable.
   */
  private static boolean staysHiddenAfterStartup(KafkaNode node, Mount mount) {
    return switch (node.startMethod().mechanism()) {
      case IMAGE -> node.workload().isReadOnly(mount);
      case COMMAND -> true;
      case UNKNOWN -> false;
    };
  }

  /** Returns the mount that is known to hide the image's file at the given path. */
  private static Optional<Mount> hidingMount(KafkaNode node, String path) {
    return node.container()
        .mountOf(path)
        .filter(mount -> !mount.path().equals(path))
        .filter(mount -> isMountContentKnown(node, mount))
        .filter(mount -> node.files().stream().noneMatch(file -> file.path().equals(path)));
  }

  private static boolean isMountContentKnown(KafkaNode node, Mount mount) {
    if (node.workload().volumeSourceType(mount.volume()).equals("emptyDir")) {
      return node.workload().initContainers().stream()
          .map(Container::mounts)
          .flatMap(List::stream)
          .noneMatch(other -> other.volume().equals(mount.volume()));
    }
    return node.files().stream().anyMatch(file -> file.mount().equals(mount));
  }

  private static String describeHiddenFile(Mount mount, String file) {
    return "the mount at " + mount.path() + " hides the image's own " + file;
  }
}
