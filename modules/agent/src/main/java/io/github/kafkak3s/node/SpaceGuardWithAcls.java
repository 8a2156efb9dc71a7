package io.github.kafkak3s.node;

import io.github.kafkak3s.node.internals.AclAuthorizer;
import io.github.kafkak3s.node.space.WriteGate;
import java.util.List;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/** The {@code authorizer.class.name} that adds the {@link WriteGate} to Kafka's ACLs. */
public final class SpaceGuardWithAcls extends AclAuthorizer {

  public SpaceGuardWithAcls() {}

  @Override
  protected void afterConfiguration() {
    WriteGate.INSTANCE.markInstalled();
  }

  @Override
  protected void afterAuthorization(
      AuthorizableRequestContext request, List<Action> actions, List<AuthorizationResult> results) {
    WriteGate.INSTANCE.check(request, actions, results);
  }
}
