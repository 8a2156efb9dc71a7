package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ListenerAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.Optional;

/** KK8013: reports authorizer settings that give access to unauthenticated clients. */
public final class OpenAuthorizer implements NodeRule {

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    NodeRule.super.check(bundle, reporter);
    bundle
        .strimziClusters()
        .forEach(cluster ->
            StrimziListenerCheck.report(cluster, ListenerAccess.Gap.OPEN_AUTHORIZER, reporter));
  }

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    KafkaNodeConfig config = node.declaredConfig();
    AuthorizerSettings authorizer = new AuthorizerSettings(config);
    if (authorizer.allowsEveryoneWithoutAcl()) {
      config
          .findExplicit(AuthorizerSettings.ALLOW_EVERYONE_PROPERTY)
          .ifPresent(setting -> reportAllowEveryone(node, setting, reporter));
    }
    if (authorizer.hasAnonymousSuperUser()) {
      config
          .findExplicit(AuthorizerSettings.SUPER_USERS_PROPERTY)
          .ifPresent(setting -> reportAnonymousSuperUser(node, setting, reporter));
    }
  }

  private static void reportAllowEveryone(KafkaNode node, NodeProperty setting, Reporter reporter) {
    Reporter.FindingBuilder report = reporter
        .at(
            setting.definitionLocation(),
            setting.name() + "=true gives every client access to resources that have no ACL")
        .consequence(
            "every client can use a new topic until its first ACL is added. From then on, clients without an ACL for that topic are denied")
        .help(
            "first make all Kafka nodes and clients authenticate, list the principals of the nodes in super.users, and add ACLs for the clients. Then remove this setting, which denies everyone else");
    findExposure(node, ListenerAccess.AnonymousRights.RESOURCES_WITHOUT_ACL, reporter)
        .ifPresent(
            path -> reportExposure(report, path, "use every topic that has no ACL", reporter));
  }

  private static void reportAnonymousSuperUser(
      KafkaNode node, NodeProperty setting, Reporter reporter) {
    Reporter.FindingBuilder report = reporter
        .at(
            setting.definitionLocation(),
            "super.users contains User:ANONYMOUS, which is the principal of every unauthenticated client")
        .consequence("clients of a listener without authentication bypass every ACL")
        .help(
            "first make all Kafka nodes and clients authenticate, or they will be denied. Then replace User:ANONYMOUS with the principals of the brokers and controllers");
    findExposure(node, ListenerAccess.AnonymousRights.SUPER_USER, reporter)
        .ifPresent(
            path -> reportExposure(report, path, "read, write and delete all topics", reporter));
  }

  /** Returns a path on which external clients get the given rights, unless KK8020 reports it. */
  private static Optional<ExternalAccess> findExposure(
      KafkaNode node, ListenerAccess.AnonymousRights rights, Reporter reporter) {
    return ListenerAccess.of(reporter.bundle(), node).stream()
        .filter(access -> access.anonymousRights() == rights)
        .filter(access -> access.hasGap(ListenerAccess.Gap.OPEN_AUTHORIZER))
        .flatMap(access -> access.findExternalPath().stream())
        .findFirst();
  }

  private static void reportExposure(
      Reporter.FindingBuilder report, ExternalAccess path, String rights, Reporter reporter) {
    report
        .severity(AccessAdvice.severityOf(path, reporter.bundle()))
        .consequence(
            "the listener %s has external access and no authentication, so anyone who can connect to it can %s"
                .formatted(path.listener().name(), rights))
        .related(path.location(), "the listener is exposed here");
  }
}
