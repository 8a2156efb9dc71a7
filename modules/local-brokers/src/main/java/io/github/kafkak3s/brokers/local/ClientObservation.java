package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.child.DevelopmentKafka;
import io.github.kafkak3s.brokers.local.child.ObservingAuthorizer;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;

/** Configures development brokers to log the client activity that {@link DenialLog} reads. */
final class ClientObservation {
  private static final String AUTHORIZER = "authorizer.class.name";
  private static final String POLICY = "create.topic.policy.class.name";
  private static final String REASON = "to report missing topics and permissions";

  /** The observers extend Kafka's classes, so this JVM cannot load them. */
  private static final String PACKAGE = DevelopmentKafka.class.getPackageName();

  private ClientObservation() {}

  /** Adds the observers, unless the bundle has its own plugins in their place. */
  static void apply(ServerPropertiesBuilder server, boolean isPermissive) throws LocalException {
    if (!server.currentValue(POLICY).orElse("").isBlank()) {
      return;
    }
    server.override(POLICY, PACKAGE + ".TopicObserver", REASON);
    String authorizer = server.currentValue(AUTHORIZER).orElse("");
    if (authorizer.isBlank()) {
      server.override(AUTHORIZER, PACKAGE + ".AllowAllAuthorizer", REASON);
    } else if (authorizer.equals(AuthorizerSettings.STANDARD_AUTHORIZER)) {
      server.override(AUTHORIZER, PACKAGE + ".ObservingAuthorizer", REASON);
      if (isPermissive) {
        server.override(ObservingAuthorizer.PERMISSIVE, "true", REASON);
        server.override("auto.create.topics.enable", "true", REASON);
      }
    }
  }
}
