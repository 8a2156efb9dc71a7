package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** KK8013: reports authorizer settings that give access to unauthenticated clients. */
public final class OpenAuthorizer implements NodeRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    node.declaredConfig()
        .findExplicit(AuthorizerSettings.ALLOW_EVERYONE_PROPERTY)
        .filter(fact -> node.declaredConfig()
            .booleanValue(AuthorizerSettings.ALLOW_EVERYONE_PROPERTY)
            .orElse(false))
        .ifPresent(
            fact -> reporter
                .at(
                    fact.definitionLocation(),
                    AuthorizerSettings.ALLOW_EVERYONE_PROPERTY
                        + "=true gives every client access to resources that have no ACL")
                .consequence(
                    "every client can use a new topic until its first ACL is added. From then on, clients without an ACL for that topic are denied")
                .help(
                    "first add ACLs for each principal, because clients without one will be denied. Then remove this setting to get the default, false"));
    node.declaredConfig()
        .findExplicit(AuthorizerSettings.SUPER_USERS_PROPERTY)
        .filter(fact -> new AuthorizerSettings(node.declaredConfig())
            .superUsers()
            .filter(users -> users.contains(AuthorizerSettings.ANONYMOUS_PRINCIPAL))
            .isPresent())
        .ifPresent(
            fact -> reporter
                .at(
                    fact.definitionLocation(),
                    "super.users contains User:ANONYMOUS, which is the principal of every unauthenticated client")
                .consequence("clients of a PLAINTEXT listener bypass every ACL")
                .help(
                    "first make all Kafka nodes and clients authenticate, or they will be denied. Then replace User:ANONYMOUS with the principals of the brokers and controllers"));
  }
}
