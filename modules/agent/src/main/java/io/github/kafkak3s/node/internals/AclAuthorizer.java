package io.github.kafkak3s.node.internals;

import java.util.List;
import java.util.Map;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/**
 * Kafka's authorizer, with callbacks that cannot change its decisions. It is a subclass, because
 * Kafka passes the ACLs and the metrics to an authorizer through non-public interfaces.
 */
public abstract class AclAuthorizer extends StandardAuthorizer {

  protected AclAuthorizer() {}

  @Override
  public final void configure(Map<String, ?> config) {
    super.configure(config);
    afterConfiguration();
  }

  @Override
  public final List<AuthorizationResult> authorize(
      AuthorizableRequestContext request, List<Action> actions) {
    List<AuthorizationResult> results = super.authorize(request, actions);
    afterAuthorization(request, actions, results);
    return results;
  }

  protected abstract void afterConfiguration();

  /** Runs before Kafka handles a request. An exception becomes the error of the whole request. */
  protected abstract void afterAuthorization(
      AuthorizableRequestContext request, List<Action> actions, List<AuthorizationResult> results);
}
