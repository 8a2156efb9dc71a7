package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.Authorizer;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** KK8013: reports authorizer settings that give access to unauthenticated clients. */
public final class OpenAuthorizer implements NodeRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    node.declared()
        .findExplicit(Authorizer.ALLOW_EVERYONE_PROPERTY)
        .filter(fact -> node.declared().flag(Authorizer.ALLOW_EVERYONE_PROPERTY).orElse(false))
        .ifPresent(fact -> reporter
            .at(
                fact.definitionPlace(),
                Authorizer.ALLOW_EVERYONE_PROPERTY
                    + "=true allows every client on resources without an ACL")
            .consequence(
                "every client can use a new topic until its first ACL, which then denies all "
                    + "other clients")
            .help("remove the option (the default is false), and add ACLs for each principal"));
    node.declared()
        .findExplicit(Authorizer.SUPER_USERS)
        .filter(fact -> new Authorizer(node.declared())
            .superUsers()
            .filter(users -> users.contains(Authorizer.ANONYMOUS))
            .isPresent())
        .ifPresent(fact -> reporter
            .at(
                fact.definitionPlace(),
                "super.users contains User:ANONYMOUS, the principal of every unauthenticated client")
            .consequence("clients of a PLAINTEXT listener bypass every ACL")
            .help("replace it by the principals of brokers and controllers"));
  }
}
