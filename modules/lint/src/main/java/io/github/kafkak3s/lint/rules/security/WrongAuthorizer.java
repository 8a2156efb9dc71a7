package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.SpaceGuard;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * KK8014: reports a ZooKeeper-based authorizer on a KRaft node, or an authorizer that Kafka lacks.
 */
public final class WrongAuthorizer implements NodeRule {

  /** Matches the names in Kafka's own packages, and the standard authorizer without its package. */
  private static final Pattern MISSPELLED_AUTHORIZER =
      Pattern.compile("(org\\.apache\\.kafka|kafka\\.security)\\.[\\w.]+|StandardAuthorizer");

  private static final Set<String> ZOOKEEPER_AUTHORIZERS =
      Set.of("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (node.effectiveConfig()
        .spaceGuard()
        .filter(guard -> node.agent().cannotLoad(guard.className()))
        .isPresent()) {
      reportMissingSpaceGuard(reporter, node);
    }
    Optional<NodeProperty> fact =
        node.declaredConfig().findExplicit(AuthorizerSettings.CLASS_NAME_PROPERTY);
    if (fact.isEmpty() || node.usesZooKeeper()) {
      return;
    }
    String name = fact.get().value().orElse("").trim();
    if (ZOOKEEPER_AUTHORIZERS.contains(name)) {
      reportZooKeeperAuthorizer(reporter, node, fact.get());
    } else if (!name.equals(AuthorizerSettings.STANDARD_AUTHORIZER)
        && MISSPELLED_AUTHORIZER.matcher(name).matches()) {
      reporter
          .at(
              fact.get().definitionLocation(),
              "authorizer.class.name is %s, but Kafka has no such authorizer".formatted(name))
          .consequence("Kafka cannot load the class and exits at startup")
          .help("set authorizer.class.name=" + AuthorizerSettings.STANDARD_AUTHORIZER);
    }
  }

  private static void reportMissingSpaceGuard(Reporter reporter, KafkaNode node) {
    SpaceGuard.Authorizer guard = node.effectiveConfig().spaceGuard().orElseThrow();
    reporter
        .at(
            node.effectiveConfig().locationOf(AuthorizerSettings.CLASS_NAME_PROPERTY),
            "authorizer.class.name is %s, but the pod does not load node.jar"
                .formatted(guard.className()))
        .consequence("Kafka cannot load the class and exits at startup")
        .help(guard
            .replacedClass()
            .map(name -> "set authorizer.class.name=" + name)
            .orElse("remove authorizer.class.name"));
  }

  private static void reportZooKeeperAuthorizer(
      Reporter reporter, KafkaNode node, NodeProperty property) {
    boolean isGone = node.release().isAtLeast(Threshold.KRAFT_ONLY);
    reporter
        .at(
            property.definitionLocation(),
            "authorizer.class.name is %s, which needs ZooKeeper, but %s runs in KRaft mode"
                .formatted(property.value().orElseThrow().trim(), node.podName()))
        .consequence(
            isGone
                ? "Kafka " + node.release().minorVersion()
                    + " exits at startup with ClassNotFoundException"
                : "Kafka exits at startup, because zookeeper.connect is not set")
        .help("set authorizer.class.name=" + AuthorizerSettings.STANDARD_AUTHORIZER);
  }
}
