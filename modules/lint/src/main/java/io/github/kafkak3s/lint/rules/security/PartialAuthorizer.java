package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.manifests.nodes.AuthorizerSettings.CLASS_NAME_PROPERTY;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.Optional;

/** KK8022: reports a cluster in which only some Kafka nodes have an authorizer. */
public final class PartialAuthorizer implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    Optional<KafkaNode> authorizing =
        cluster.nodes().stream().filter(PartialAuthorizer::hasKnownAuthorizer).findFirst();
    if (authorizing.isEmpty()) {
      return;
    }
    for (KafkaNode node : cluster.nodes()) {
      if (new AuthorizerSettings(node.declaredConfig()).isAbsent()) {
        report(cluster, node, authorizing.get(), reporter);
      }
    }
  }

  private static boolean hasKnownAuthorizer(KafkaNode node) {
    return node.declaredConfig()
        .value(CLASS_NAME_PROPERTY)
        .filter(name -> !name.isBlank())
        .isPresent();
  }

  private static void report(
      KafkaCluster cluster, KafkaNode open, KafkaNode authorizing, Reporter reporter) {
    KafkaNodeConfig model = authorizing.declaredConfig();
    // With this setting, an authorizer is being introduced, and denies nothing yet.
    boolean allowsEveryone = new AuthorizerSettings(model).allowsEveryoneWithoutAcl();
    reporter
        .at(
            open.declaredConfig().locationOf(CLASS_NAME_PROPERTY),
            "%s has no authorizer, although %s has one"
                .formatted(open.podName(), authorizing.podName()))
        .about(CLASS_NAME_PROPERTY)
        .severity(allowsEveryone ? Severity.WARNING : Severity.ERROR)
        .related(model.locationOf(CLASS_NAME_PROPERTY), "the authorizer")
        .consequence(
            open.isBroker()
                ? "these brokers ignore ACLs, so every client can read and write their partitions"
                : "controllers authorize the admin requests that brokers forward. Every client can therefore delete topics, and ACLs cannot be created")
        .help(
            "set the same authorizer.class.name and super.users on all brokers and controllers. Principals without an ACL are then denied, so "
                + AccessAdvice.makeNodesSuperUsers(reporter.bundle(), cluster));
  }
}
