package io.github.kafkak3s.lint.rules.image;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kubernetes.ImageRegistries;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.ImageRef;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** KK4013: reports images that cannot be pulled or are no longer updated. */
public final class FrozenImage implements LintRule {
  private static final Set<String> DOCKER_HUB_HOSTS =
      Set.of("docker.io", "index.docker.io", "registry-1.docker.io", "registry.hub.docker.com");

  /**
   * The Bitnami repositories from which all tags have been deleted. The other Bitnami repositories
   * still have the tag {@code latest} (bitnami/containers#83267).
   */
  private static final Set<String> EMPTY_REPOSITORIES =
      Set.of("bitnami/etcd", "bitnami/kafka", "bitnami/kafka-exporter", "bitnami/zookeeper");

  private static final Set<String> UNMAINTAINED_REPOSITORIES =
      Set.of("wurstmeister/kafka", "wurstmeister/zookeeper");

  /** Matches repositories that hold Helm charts, which are not runnable images. */
  private static final Pattern CHART_REPOSITORY =
      Pattern.compile("(.*/)?(bitnamicharts|strimzi-helm)/.*");

  private static final Pattern PROBABLE_CHART_REPOSITORY =
      Pattern.compile("(.*/)?(helm-?)?charts/.*");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.workloads()) {
      for (Container container : workload.allContainers()) {
        Optional<KafkaNode> node = bundle.nodesOf(workload).stream()
            .filter(each -> each.container().equals(container))
            .findFirst();
        checkImage(container, node, reporter);
      }
    }
  }

  private static void checkImage(Container container, Optional<KafkaNode> node, Reporter reporter) {
    ImageRef image = container.image();
    if (container.node().at("image") == null) {
      return;
    }
    SourceLocation location = container.node().at("image").location();
    String shown = Texts.shortenForDisplay(image.text());
    boolean isChart = image.text().startsWith("oci://")
        || CHART_REPOSITORY.matcher(image.text()).matches();
    if (isChart || PROBABLE_CHART_REPOSITORY.matcher(image.text()).matches()) {
      reporter
          .at(location, shown + (isChart ? " is" : " looks like") + " a Helm chart, not an image")
          .severity(isChart ? ERROR : WARNING)
          .consequence(
              "the container never starts, because a Helm chart contains no program to run")
          .help("use " + suggestedImage(image) + ". To install a chart, use helm");
      return;
    }
    Optional<String> withdrawn = findWithdrawalReason(image);
    String repository = dockerHubRepository(image.repository());
    boolean isIdle =
        repository.startsWith("bitnamilegacy/") || UNMAINTAINED_REPOSITORIES.contains(repository);
    if (withdrawn.isEmpty() && !isIdle) {
      return;
    }
    Reporter.FindingBuilder report = withdrawn.isPresent()
        ? reporter
            .at(
                location,
                "the image %s can no longer be pulled, because %s"
                    .formatted(shown, withdrawn.get()))
            .consequence(
                "the pod stays in ImagePullBackOff on any node that has not cached the image")
        : reporter
            .at(location, "the image " + shown + " is no longer updated")
            .severity(WARNING)
            .consequence("the image gets no security fixes and no newer Kafka release");
    String replacement = node.map(each -> ImageReplacement.helpText(each, reporter.bundle()))
        .orElse("use " + suggestedImage(image));
    report.help(replacement + ". Alternatively, use a copy of the image in your own registry");
  }

  private static String suggestedImage(ImageRef image) {
    return image.repository().endsWith("/kafka")
        ? "apache/kafka, which has Kafka's tools in " + KafkaImage.APACHE.toolDirectory()
        : "another image of the same program";
  }

  /**
   * Returns the reason why an image can no longer be pulled, or empty if it is not known to be
   * withdrawn.
   */
  private static Optional<String> findWithdrawalReason(ImageRef image) {
    if (image.repository().startsWith("public.ecr.aws/bitnami/")) {
      return Optional.of("public.ecr.aws/bitnami was removed in June 2026");
    }
    String repository = dockerHubRepository(image.repository());
    if (!repository.startsWith("bitnami/")
        || image.tag().isEmpty() && image.digest().isPresent()) {
      return Optional.empty();
    }
    if (EMPTY_REPOSITORIES.contains(repository)) {
      return Optional.of("docker.io/" + repository + " has had no tags since September 2025");
    }
    return image.isMutable()
        ? Optional.empty()
        : Optional.of("the versioned tags of docker.io/bitnami were removed in September 2025");
  }

  /**
   * Returns the Docker Hub repository name, or an empty string if the image is in another registry.
   */
  private static String dockerHubRepository(String repository) {
    String registry = ImageRegistries.registryOf(repository);
    if (registry.isEmpty()) {
      return repository;
    }
    return DOCKER_HUB_HOSTS.contains(registry) ? repository.substring(registry.length() + 1) : "";
  }
}
