package io.github.kafkak3s.lint.rules.gitops;

import static io.github.kafkak3s.core.diagnostics.Severity.INFO;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;

/** KK9001: reports a Kafka image that is not pinned to a version and digest. */
public final class MutableImage implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Container container = node.container();
    if (container.node().at("image") == null) {
      return;
    }
    SourceLocation location = container.node().at("image").location();
    String image = container.image().text();
    boolean isAlone =
        reporter.bundle().clusterOf(node).filter(KafkaCluster::isSingleNode).isPresent();
    if (container.image().isMutable()) {
      Reporter.FindingBuilder report = reporter
          .at(location, "the image " + Texts.quote(image) + " has no fixed version")
          .consequence(
              isAlone
                  ? "any restart can be an upgrade to another Kafka release"
                  : "a rescheduled pod may run a different Kafka release from the other brokers")
          .help(
              "set an exact version in the image tag, preferably with the image's digest. For a running cluster, use the version that it runs, because an older one may not start");
      if (!isAlone) {
        report.markLatent();
      }
    } else if (container.image().digest().isEmpty()) {
      reporter
          .at(location, "the image " + image + " has a tag, but no digest")
          .severity(INFO)
          .help("pin the image by adding its digest (@sha256:…) after the tag");
    }
  }
}
