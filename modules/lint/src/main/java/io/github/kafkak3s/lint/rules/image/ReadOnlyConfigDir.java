package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import java.util.List;
import java.util.Optional;

/**
 * KK4004: reports a pod in which the entrypoint cannot write the properties file or create a log
 * directory, because of a read-only mount or because the user has no write permission.
 */
public final class ReadOnlyConfigDir implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (node.image().mapsAllKafkaVariables() && node.isStartedByImageEntrypoint()) {
      String file = node.image().generatedPropertiesFile().orElseThrow();
      for (String path : List.of(file, node.image().configDirectory().orElseThrow())) {
        Optional<Mount> mount = node.container().mountOf(path);
        if (mount.filter(node.workload()::isReadOnly).isPresent()) {
          report(reporter, node, mount.get(), path);
          return;
        }
      }
    }
    ImageUserCheck.check(node, reporter);
    LogDirectoryPermissionCheck.check(node, reporter);
  }

  private static void report(Reporter reporter, KafkaNode node, Mount mount, String path) {
    String source = node.workload().volumeSourceType(mount.volume());
    reporter
        .at(
            mount.location(),
            "%s is mounted read-only at %s, but the image %s writes to %s at each start"
                .formatted(
                    source.isEmpty()
                        ? "the volume " + Texts.quote(mount.volume())
                        : "the " + source + " volume " + Texts.quote(mount.volume()),
                    mount.path(),
                    node.container().image().text(),
                    path))
        .consequence("the entrypoint exits before Kafka starts (read-only file system)")
        .help("mount the volume at another path. To configure Kafka, "
            + ConfigFileNotRead.mountHelp(node));
  }
}
