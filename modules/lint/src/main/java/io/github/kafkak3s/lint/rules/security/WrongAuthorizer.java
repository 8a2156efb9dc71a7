package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.Optional;
import java.util.Set;

/** KK8014: reports a ZooKeeper-based authorizer on a KRaft node. */
public final class WrongAuthorizer implements NodeRule {
  private static final Set<String> ZOOKEEPER_AUTHORIZERS =
      Set.of("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Optional<NodeProperty> fact =
        node.declaredConfig().findExplicit(AuthorizerSettings.CLASS_NAME_PROPERTY);
    if (!node.usesZooKeeper()
        && fact.isPresent()
        && ZOOKEEPER_AUTHORIZERS.contains(fact.get().value().orElse("").trim())) {
      reportZooKeeperAuthorizer(reporter, node, fact.get());
    }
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
        .help("set authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
  }
}
