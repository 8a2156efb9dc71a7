package io.github.kafkak3s.brokers.local.child;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/**
 * Kafka's authorizer, which also logs topic lookups and the producers that it rejects. In
 * permissive mode, it logs denials of topics, groups and transactional ids without enforcing them.
 */
public final class ObservingAuthorizer extends StandardAuthorizer {
  /** The broker config property that turns on permissive mode. */
  public static final String PERMISSIVE = "kafka-k3s.permissive";

  private volatile boolean isPermissive;

  @Override
  public void configure(Map<String, ?> config) {
    super.configure(config);
    isPermissive = "true".equals(config.get(PERMISSIVE));
  }

  @Override
  public List<AuthorizationResult> authorize(
      AuthorizableRequestContext request, List<Action> actions) {
    List<AuthorizationResult> results = new ArrayList<>(super.authorize(request, actions));
    for (int i = 0; i < actions.size(); i++) {
      if (results.get(i) == AuthorizationResult.ALLOWED) {
        TopicObserver.logIfTopicLookup(request, actions.get(i));
      } else if (isPermissive && mayWaive(actions.get(i))) {
        results.set(i, AuthorizationResult.ALLOWED);
      }
    }
    return results;
  }

  /**
   * Access to the cluster stays denied, because Kafka would then skip the checks that name a topic.
   * Lists become visible, so that a client that waits for a topic goes on to use it.
   */
  private static boolean mayWaive(Action action) {
    return action.resourcePattern().resourceType() != ResourceType.CLUSTER
        && (action.logIfDenied() || action.operation() == AclOperation.DESCRIBE);
  }

  /** Kafka calls this method to check that a new producer may write to at least one topic. */
  @Override
  public AuthorizationResult authorizeByResourceType(
      AuthorizableRequestContext request, AclOperation operation, ResourceType type) {
    AuthorizationResult result = super.authorizeByResourceType(request, operation, type);
    if (result == AuthorizationResult.DENIED && type == ResourceType.TOPIC) {
      System.out.println(
          "kafka-k3s: Principal = %s is Denied operation = %s on resource = Topic:LITERAL:* for request = %s"
              .formatted(
                  request.principal(), operation, ApiKeys.forId(request.requestType()).name));
    }
    return isPermissive ? AuthorizationResult.ALLOWED : result;
  }
}
