package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ListenerAccess;
import io.github.kafkak3s.manifests.ListenerAccess.AnonymousRights;
import io.github.kafkak3s.manifests.ListenerAccess.Gap;
import io.github.kafkak3s.manifests.ListenerAccess.OfStrimzi;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.strimzi.StrimziListener;
import java.util.Comparator;
import java.util.List;

/**
 * Reports the open listeners of a Strimzi cluster for KK8001, KK8013 and KK8020. The findings are
 * warnings, because lint does not see the Services and policies that the operator creates.
 */
final class StrimziListenerCheck {
  private StrimziListenerCheck() {}

  /** Reports the most exposed listener that is open for the given reason. */
  static void report(StrimziModel cluster, Gap gap, Reporter reporter) {
    List<OfStrimzi> listeners = ListenerAccess.of(cluster);
    listeners.stream()
        .filter(access -> access.hasGap(gap) && !isCoveredByOpenTlsListener(access, listeners))
        .min(Comparator.comparing(access -> !access.listener().isExternal()))
        .ifPresent(access -> report(access, reporter));
  }

  /** An internal plaintext listener adds nothing to the finding about an open TLS listener. */
  private static boolean isCoveredByOpenTlsListener(OfStrimzi access, List<OfStrimzi> listeners) {
    return access.hasGap(Gap.BYPASS)
        && !access.listener().isExternal()
        && listeners.stream()
            .anyMatch(
                other -> other.hasGap(Gap.NO_AUTHORIZER) || other.hasGap(Gap.OPEN_AUTHORIZER));
  }

  private static void report(OfStrimzi access, Reporter reporter) {
    StrimziListener listener = access.listener();
    AnonymousRights rights = access.anonymousRights();
    String clients = listener.isExternal()
        ? "anyone who can connect to its %s address".formatted(listener.type())
        : "every pod of the Kubernetes cluster";
    String actions = rights == AnonymousRights.RESOURCES_WITHOUT_ACL
        ? "use every topic that has no ACL"
        : "read, write and delete all topics";
    reporter
        .at(
            access.cluster().kafka(),
            listener.node().location(),
            "the listener %s of %s has no authentication, and %s"
                .formatted(
                    listener.name(), access.cluster().kafka().quotedName(), reasonFor(rights)))
        .severity(Severity.WARNING)
        .consequence(clients + " can " + actions)
        .help(
            "add a listener with tls: true and authentication, give each client a KafkaUser, and move the clients to that listener. Then remove this listener. "
                + lastStepFor(rights)
                + ". Warning: clients without credentials and ACLs then lose access")
        .about(listener.name());
  }

  private static String reasonFor(AnonymousRights rights) {
    return switch (rights) {
      case SUPER_USER -> "ANONYMOUS is a super user";
      case RESOURCES_WITHOUT_ACL -> "allow.everyone.if.no.acl.found is true";
      default -> "no authorization is set";
    };
  }

  private static String lastStepFor(AnonymousRights rights) {
    return switch (rights) {
      case SUPER_USER -> "Also remove ANONYMOUS from superUsers";
      case RESOURCES_WITHOUT_ACL -> "Once each KafkaUser has ACLs, remove that setting";
      default -> "Finally, set authorization: {type: simple}, with ACLs in each KafkaUser";
    };
  }
}
