package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.Acl;
import java.util.List;

/** Reports users whose principal is in {@code super.users}, for whom Kafka ignores all ACLs. */
record ReservedPrincipals(KafkaSpec spec, String cluster, Findings findings) {
  private static final Rule BROKER_IDENTITY = RuleTable.rule("KK0020");
  private static final String ROTATE_CA =
      "If the certificate was ever issued, it keeps full access until you rotate the CA (docs/rotating-the-ca.md)";

  void check(Security security, List<Listener> listeners) {
    if (!security.usesAuthorizer()) {
      return;
    }
    List<String> superUsers = SecurityOptions.superUsers(cluster, listeners);
    boolean hasCertificates = security.authentication() == Authentication.MUTUAL_TLS;
    for (User user : security.users()) {
      if (!superUsers.contains(SecurityOptions.principalOf(user.name(), hasCertificates))) {
        continue;
      }
      Located<UserSpec> declaration = spec.value(KafkaSpec.USERS).get(user.name());
      if (declaration == null) {
        reportExporter();
      } else if (hasCertificates) {
        checkBrokerSubject(user, declaration);
      } else {
        checkAnonymous(user, declaration);
      }
    }
  }

  private void reportExporter() {
    findings.add(
        BROKER_IDENTITY,
        spec.find(KafkaSpec.METRICS).orElseThrow().location(),
        "the metrics exporter would be a super user, because its certificate has the same subject as the brokers' certificate, CN="
            + cluster,
        "choose another name for a new cluster, or remove spec.metrics from a deployed cluster. "
            + ROTATE_CA);
  }

  private void checkBrokerSubject(User user, Located<UserSpec> declaration) {
    String cause =
        "because its certificate has the same subject as the brokers' certificate, CN=" + cluster;
    if (user.isAbsent()) {
      findings.add(new Finding(
          BROKER_IDENTITY,
          Severity.WARNING,
          declaration.location(),
          "\"state: absent\" cannot revoke user \"%s\", %s".formatted(user.name(), cause),
          "rotate the CA (docs/rotating-the-ca.md), and then remove this user"));
    } else if (!declaresFullAccess(user, declaration)) {
      findings.add(
          BROKER_IDENTITY,
          declaration.location(),
          "user \"%s\" is a super user whose ACLs Kafka ignores, %s".formatted(user.name(), cause),
          "rename the user, or %s. %s".formatted(consentOf(declaration), ROTATE_CA));
    }
  }

  private void checkAnonymous(User user, Located<UserSpec> declaration) {
    if (!user.isAbsent() && !declaresFullAccess(user, declaration)) {
      findings.add(
          BROKER_IDENTITY,
          declaration.location(),
          "user \"ANONYMOUS\" is a super user whose ACLs Kafka ignores, because a listener has no authentication. Clients of that listener have the same name, and full access",
          "rename the user, or %s. If it is deployed, keep the old name with \"state: absent\""
              .formatted(consentOf(declaration)));
    }
  }

  private static boolean declaresFullAccess(User user, Located<UserSpec> declaration) {
    return declaration.value().value(UserSpec.SUPER_USER)
        && user.permissions().stream().noneMatch(Acl::isDenied);
  }

  private static String consentOf(Located<UserSpec> declaration) {
    return declaration.value().value(UserSpec.SUPER_USER)
        ? "remove its deny ACLs"
        : "set \"superUser: true\"";
  }
}
