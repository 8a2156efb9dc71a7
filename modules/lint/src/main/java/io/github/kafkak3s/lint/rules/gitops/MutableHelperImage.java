package io.github.kafkak3s.lint.rules.gitops;

import static io.github.kafkak3s.core.diagnostics.Severity.INFO;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashSet;
import java.util.Set;

/**
 * KK9002: reports unpinned images of init containers, sidecars and helper pods. KK9001 covers the
 * Kafka image.
 */
public final class MutableHelperImage implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Set<YamlNode> kafka = new HashSet<>();
    Set<String> images = new HashSet<>();
    bundle.firstNodePerWorkload().forEach(node -> {
      kafka.add(node.container().node());
      images.add(node.container().image().text());
    });
    for (Workload workload : bundle.workloads()) {
      workload.allContainers().stream()
          .filter(container -> !kafka.contains(container.node()))
          .filter(container -> !container.image().text().isEmpty())
          .forEach(container -> check(container, images, reporter));
    }
  }

  private static void check(Container container, Set<String> kafkaImages, Reporter reporter) {
    String image = container.image().text();
    SourceLocation location = container.node().locationOf("image");
    String named = "the image \"%s\" of the container \"%s\"".formatted(image, container.name());
    if (container.image().isMutable()) {
      reporter
          .at(location, named + " has no fixed version")
          .consequence(
              "a rescheduled pod may run a different version from the other pods. It also cannot start while the registry is down")
          .help("set an exact version in the image tag, or remove the container");
    } else if (container.image().digest().isEmpty() && !kafkaImages.contains(image)) {
      reporter
          .at(location, named + " has a tag, but no digest")
          .severity(INFO)
          .help("pin the image by adding its digest (@sha256:…) after the tag");
    }
  }
}
