package io.github.kafkak3s.node;

import io.github.kafkak3s.node.space.WriteGate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/**
 * The {@code authorizer.class.name} of a cluster without authentication. Apart from the
 * {@link WriteGate}, the broker behaves as if it had no authorizer.
 */
public final class SpaceGuardWithoutAcls implements Authorizer {

  public SpaceGuardWithoutAcls() {}

  @Override
  public void configure(Map<String, ?> config) {
    WriteGate.INSTANCE.markInstalled();
  }

  @Override
  public Map<Endpoint, CompletableFuture<Void>> start(AuthorizerServerInfo server) {
    return server.endpoints().stream()
        .collect(Collectors.toMap(
            endpoint -> endpoint, endpoint -> CompletableFuture.completedFuture(null)));
  }

  @Override
  public List<AuthorizationResult> authorize(
      AuthorizableRequestContext request, List<Action> actions) {
    List<AuthorizationResult> results =
        Collections.nCopies(actions.size(), AuthorizationResult.ALLOWED);
    WriteGate.INSTANCE.check(request, actions, results);
    return results;
  }

  @Override
  public List<CompletableFuture<AclCreateResult>> createAcls(
      AuthorizableRequestContext request, List<AclBinding> acls) {
    throw securityDisabled();
  }

  @Override
  public List<CompletableFuture<AclDeleteResult>> deleteAcls(
      AuthorizableRequestContext request, List<AclBindingFilter> filters) {
    throw securityDisabled();
  }

  @Override
  public Iterable<AclBinding> acls(AclBindingFilter filter) {
    throw securityDisabled();
  }

  private static SecurityDisabledException securityDisabled() {
    return new SecurityDisabledException("No Authorizer is configured.");
  }

  @Override
  public void close() {}
}
